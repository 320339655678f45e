// Raft's persistent state: the term, the vote and the log. Each change is one line of a journal,
// and is on disk when its method returns. A disk error is not caught, so it ends the process.
import * as fs from 'node:fs';
import { join } from 'node:path';

export class Storage {
  term = 0;
  votedFor = null;
  /** Entry 0 is a placeholder, so that every real entry has a predecessor. */
  log = [{ term: 0 }];
  #file;

  constructor(folder) {
    this.#file = fs.openSync(join(folder, 'journal'), 'a+');
    this.#recover();
    syncFolder(folder);
  }

  get lastIndex() {
    return this.log.length - 1;
  }

  get lastTerm() {
    return this.log.at(-1).term;
  }

  saveTerm(term, votedFor) {
    this.#save({ term, votedFor });
  }

  /** Replaces the log from `index` on. */
  saveEntries(index, entries) {
    this.#save({ index, entries });
  }

  #save(change) {
    fs.appendFileSync(this.#file, `${JSON.stringify(change)}\n`);
    fs.fsyncSync(this.#file);
    this.#apply(change);
  }

  #apply(change) {
    if (change.entries) {
      this.log.splice(change.index, Infinity, ...change.entries);
    } else {
      this.term = change.term;
      this.votedFor = change.votedFor;
    }
  }

  #recover() {
    const lines = fs.readFileSync(this.#file, 'utf8').split('\n').slice(0, -1);
    let intactBytes = 0;
    for (const [index, line] of lines.entries()) {
      try {
        this.#apply(JSON.parse(line));
        intactBytes += Buffer.byteLength(line) + 1;
      } catch (cause) {
        // A power loss can tear only the last line, which was never acknowledged.
        if (index < lines.length - 1) throw new Error('the journal is damaged', { cause });
      }
    }
    fs.ftruncateSync(this.#file, intactBytes);
    // The previous process may have been killed between a write and its sync.
    fs.fsyncSync(this.#file);
  }
}

function syncFolder(path) {
  const folder = fs.openSync(path, 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}
