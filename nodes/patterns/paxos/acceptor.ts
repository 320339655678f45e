/**
 * The acceptor: a member's durable record of its promises and accepted values.
 *
 * Both are on disk before any reply is sent. An acceptor that forgets a promise breaks the rule
 * that all of Paxos depends on:
 *   n3 promises ballot 5 to n2, which finds nothing accepted in slot 1, and restarts without it;
 *   n3 accepts "a" in ballot 4 of n1, which makes a majority with n1 and n4: "a" is chosen;
 *   n2 proposes "b" in ballot 5, and n2, n3, n5 accept it: "b" is chosen too.
 * Values of chosen slots are discarded after a while; the promise never is.
 */
import type { Env } from '../../sdk/env.ts';
import { logIndex, noEntry, type LogIndex } from '../write-ahead-log/entry.ts';
import { noBallot, type Ballot } from './ballot.ts';
import type { Accepted } from './messages.ts';

export interface Acceptor<Command> {
  /** No value of a lower ballot will be accepted. */
  readonly promised: Ballot;
  /** Accepted values up to this slot may be discarded; later ones are complete. */
  readonly forgotten: LogIndex;
  /** How many values are kept. */
  readonly size: number;
  /** False if a higher ballot has been promised. */
  promise(ballot: Ballot): boolean;
  /** False if a higher ballot has been promised. */
  accept(value: Accepted<Command>): boolean;
  /** Stores a value that is known to be chosen, regardless of the promise. */
  learn(value: Accepted<Command>): void;
  valueAt(slot: LogIndex): Accepted<Command> | undefined;
  /** All values accepted after this slot, in slot order. */
  valuesAfter(slot: LogIndex): readonly Accepted<Command>[];
  /** Drops all values up to this slot; all of them are chosen. */
  forgetTo(slot: LogIndex): void;
  save(): AcceptorState<Command>;
}

export interface AcceptorState<Command> {
  readonly promised: Ballot;
  readonly forgotten: LogIndex;
  readonly accepted: readonly Accepted<Command>[];
}

export const emptyAcceptor: AcceptorState<never> = {
  promised: noBallot,
  forgotten: noEntry,
  accepted: [],
};

/** A change, as stored in the journal. */
export type AcceptorChange<Command> = { readonly promised: Ballot } | Accepted<Command>;

export type MakeAcceptor = typeof acceptor;

/** `write` adds a change to the journal; it is durable after the journal's next sync. */
export function acceptor<Command>(
  env: Pick<Env, 'trace'>,
  initial: AcceptorState<Command>,
  write: (change: AcceptorChange<Command>) => void,
): Acceptor<Command> {
  let { promised, forgotten } = initial;
  const accepted = new Map(initial.accepted.map((value) => [value.slot, value]));

  const promise = (ballot: Ballot): boolean => {
    if (ballot <= promised) return ballot === promised;
    promised = ballot;
    write({ promised });
    env.trace('ballot-promised', { ballot });
    return true;
  };
  /** Stores the value, unless its slot is discarded or has a value of at least this ballot. */
  const keep = (value: Accepted<Command>): void => {
    // A learned value may have a higher ballot than the promise. Delayed proposals of the old
    // leader must not replace it.
    if (value.slot <= forgotten || value.ballot <= (accepted.get(value.slot)?.ballot ?? 0)) return;
    accepted.set(value.slot, value);
    write(value);
  };
  return {
    get promised() {
      return promised;
    },
    get forgotten() {
      return forgotten;
    },
    get size() {
      return accepted.size;
    },
    promise,
    accept(value) {
      if (!promise(value.ballot)) return false;
      keep(value);
      return true;
    },
    learn: keep,
    valueAt: (slot) => accepted.get(slot),
    valuesAfter: (after) =>
      [...accepted.values()].filter(({ slot }) => slot > after).toSorted((a, b) => a.slot - b.slot),
    forgetTo(slot) {
      while (forgotten < slot) {
        forgotten = logIndex(forgotten + 1);
        accepted.delete(forgotten);
      }
    },
    save: () => ({ promised, forgotten, accepted: [...accepted.values()] }),
  };
}
