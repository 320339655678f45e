/**
 * The journal: everything that an acceptor writes, in one write-ahead log, with a snapshot that
 * replaces older records.
 *
 * A record's position in the journal is unrelated to slots: one slot may have several records, and
 * a promise has none. Each accepted value is written with the slot up to which all values were
 * known to be chosen, so that a restarted member need not ask for them.
 */
import type { Env } from '../../sdk/env.ts';
import { generation } from '../generation-clock/generation.ts';
import { openSnapshots } from '../low-water-mark/snapshots.ts';
import { openSegments } from '../segmented-log/segmented-log.ts';
import { beforeFirst, logIndex, noEntry, type LogIndex } from '../write-ahead-log/entry.ts';
import { openWriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import { emptyAcceptor, type AcceptorChange, type AcceptorState } from './acceptor.ts';
import { ballot } from './ballot.ts';

/** Everything that a member has on disk. */
export interface RecoveredJournal<Command> {
  readonly acceptor: AcceptorState<Command>;
  /** The state, and the last slot that it includes. */
  readonly state: SavedState | undefined;
  /** Every slot up to here has a chosen value, which is the accepted one. */
  readonly chosen: LogIndex;
}

export interface SavedState {
  readonly slot: LogIndex;
  readonly state: unknown;
}

export interface Journal<Command> {
  /** What was on disk when the journal was opened. */
  readonly kept: RecoveredJournal<Command>;
  /** The number of records on disk. */
  readonly size: number;
  /** The number of records that no snapshot covers. */
  readonly unsaved: number;
  /** Adds a record, durable after the next sync. */
  write(change: AcceptorChange<Command>, chosen: LogIndex): void;
  sync(): Promise<void>;
  /**
   * Replaces all records by the member's current state, a `Saved` as JSON; resolves when that is
   * durable.
   */
  compact(saved: string): Promise<void>;
}

type JournalRecord<Command> = AcceptorChange<Command> & { readonly chosen: LogIndex };

/** The journal has no leaders, so all records have the same generation. */
const onlyGeneration = generation(1);

/** Throws `LogDamaged` if the files are damaged. */
export async function openJournal<Command>(
  env: Env,
  { segmentBytesMax }: { readonly segmentBytesMax: number },
): Promise<Journal<Command>> {
  const snapshots = await openSnapshots(env);
  const { newest } = snapshots;
  const snapshot = newest?.at ?? beforeFirst;
  const log = await openWriteAheadLog<JournalRecord<Command>>(env, {
    openSegments,
    segmentBytesMax,
    snapshot,
  });
  const records: JournalRecord<Command>[] = [];
  for (let index = snapshot.index + 1; index <= log.last.index; index++)
    records.push(log.entryAt(logIndex(index)).command);
  const kept = replay(newest && (JSON.parse(newest.state) as Saved<Command>), records);
  return {
    kept,
    get size() {
      return log.last.index - log.first + 1;
    },
    get unsaved() {
      return log.last.index - (snapshots.newest?.at.index ?? 0);
    },
    write: (change, chosen) => void log.append(onlyGeneration, { ...change, chosen }),
    sync: () => log.sync(),
    async compact(saved) {
      // A snapshot is kept only if its position is after that of the previous one. So append a
      // record that changes nothing, to give this snapshot a new position.
      const { index } = log.append(onlyGeneration, {
        promised: kept.acceptor.promised,
        chosen: noEntry,
      });
      await snapshots.keep({ at: { index, generation: onlyGeneration }, state: saved });
      await log.discardTo(index);
    },
  };
}

/** The contents of a snapshot of the journal. */
export interface Saved<Command> {
  readonly acceptor: AcceptorState<Command>;
  readonly state: SavedState;
}

/** Applies the records after the snapshot to the snapshot's state. */
function replay<Command>(
  saved: Saved<Command> | undefined,
  records: readonly JournalRecord<Command>[],
): RecoveredJournal<Command> {
  let { promised, forgotten, accepted } = saved?.acceptor ?? emptyAcceptor;
  let chosen = saved?.state.slot ?? noEntry;
  const values = new Map(accepted.map((value) => [value.slot, value]));
  for (const { chosen: upTo, ...change } of records) {
    if ('slot' in change) values.set(change.slot, change);
    else promised = ballot(Math.max(promised, change.promised));
    chosen = logIndex(Math.max(chosen, upTo));
  }
  return {
    acceptor: { promised, forgotten, accepted: [...values.values()] },
    state: saved?.state,
    chosen,
  };
}
