// Opens a Badger store, writes to it, and exits without closing it, so that the next start recovers.
package main

import (
	"fmt"
	"log"
	"os"

	badger "github.com/dgraph-io/badger/v4"
)

func main() {
	db, err := badger.Open(badger.DefaultOptions(os.Args[1]).WithSyncWrites(true).WithLogger(nil))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("open")
	for i := range 1000 {
		set := func(txn *badger.Txn) error { return txn.Set(fmt.Append(nil, i), make([]byte, 100)) }
		if err := db.Update(set); err != nil {
			log.Fatal(err)
		}
	}
}
