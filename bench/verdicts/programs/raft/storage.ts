/** Raft's persistent state: the term, the vote and the log. */
import type { Value } from 'dsp-harness';
import { openJournal } from '../shared/journal.ts';
import { openCheckedJournal } from './checked-journal.ts';
import { bug } from './settings.ts';

/** Reads pass through the log too, as commands without a value. */
export interface Command {
  readonly id: string;
  /** The node at which the client waits. */
  readonly origin: string;
  readonly key: string;
  readonly value: Value | undefined;
}

export interface Entry {
  readonly term: number;
  /** Absent in a leader's first entry. */
  readonly command?: Command | undefined;
}

type Change =
  | { readonly term: number; readonly vote: string | null }
  | { readonly index: number; readonly entries: readonly Entry[] };

export class Storage {
  term = 0;
  vote: string | null = null;
  /** The first entry is a sentinel, so that every real one has a predecessor. */
  readonly log: Entry[] = [{ term: 0 }];
  readonly #journal = process.env['CHECKSUMS']
    ? openCheckedJournal<Change>()
    : openJournal<Change>();

  constructor() {
    for (const change of this.#journal.records) this.#apply(change);
    if (bug === 'forgets-vote') this.vote = null;
  }

  save(change: Change): void {
    if (bug !== 'no-disk') this.#journal.append(change);
    this.#apply(change);
  }

  #apply(change: Change): void {
    if ('entries' in change) {
      this.log.splice(change.index, Infinity, ...change.entries);
    } else {
      this.term = change.term;
      this.vote = change.vote;
    }
  }
}
