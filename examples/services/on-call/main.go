// A clinic's on-call schedule, with net/http and pgx.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	minimumOnCall        = 2
	serializationFailure = "40001"
)

var errUnderstaffed = errors.New("too few doctors would be on call")

type schedule struct {
	pool      *pgxpool.Pool
	isolation pgx.TxIsoLevel
}

func main() {
	config, err := pgxpool.ParseConfig(os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	config.MaxConns = 10
	config.ConnConfig.ConnectTimeout = time.Second
	// Without it, a paused or disconnected instance holds its locks forever.
	config.ConnConfig.RuntimeParams["idle_in_transaction_session_timeout"] = "1000"
	pool, err := pgxpool.NewWithConfig(context.Background(), config)
	if err != nil {
		log.Fatal(err)
	}
	// The bug: this level detects two writes to one row, but each doctor has a separate row.
	s := schedule{pool, pgx.RepeatableRead}
	if os.Getenv("FIXED") == "true" {
		// The fix: this level also detects a write to a row that the other transaction counted.
		s.isolation = pgx.Serializable
	}
	http.Handle("PUT /shifts/{shift}", handler(s.staff))
	http.Handle("POST /shifts/{shift}/absences", handler(s.leave))
	log.Fatal(http.ListenAndServe(":3000", nil))
}

func (s schedule) staff(ctx context.Context, shift int, body struct{ Doctors []string }) error {
	_, err := s.pool.Exec(ctx,
		"INSERT INTO duties (shift, doctor) SELECT $1, unnest($2::text[]) ON CONFLICT DO NOTHING",
		shift, body.Doctors)
	return err
}

func (s schedule) leave(ctx context.Context, shift int, body struct{ Doctor string }) error {
	return pgx.BeginTxFunc(ctx, s.pool, pgx.TxOptions{IsoLevel: s.isolation}, func(tx pgx.Tx) error {
		var onCall int
		row := tx.QueryRow(ctx, "SELECT count(*) FROM duties WHERE shift = $1 AND on_call", shift)
		if err := row.Scan(&onCall); err != nil {
			return err
		}
		if onCall <= minimumOnCall {
			return errUnderstaffed
		}
		_, err := tx.Exec(ctx,
			"UPDATE duties SET on_call = false WHERE shift = $1 AND doctor = $2", shift, body.Doctor)
		return err
	})
}

func handler[Body any](work func(context.Context, int, Body) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var body Body
		shift, err := strconv.Atoi(r.PathValue("shift"))
		if err = errors.Join(err, json.NewDecoder(r.Body).Decode(&body)); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		ctx, cancel := context.WithTimeout(r.Context(), time.Second)
		defer cancel()
		var pgErr *pgconn.PgError
		switch err := work(ctx, shift, body); {
		case err == nil:
			w.WriteHeader(http.StatusNoContent)
		case errors.Is(err, errUnderstaffed):
			http.Error(w, err.Error(), http.StatusConflict)
		case errors.As(err, &pgErr) && pgErr.Code == serializationFailure:
			http.Error(w, "the shift has changed, try again", http.StatusConflict)
		default:
			log.Print(err)
			http.Error(w, "internal error", http.StatusInternalServerError)
		}
	}
}
