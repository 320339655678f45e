/**
 * State of a single node, stored in a write-ahead log and its snapshots.
 *
 * A record changes the state only when it is on disk, so a power failure cannot take back anything
 * that was acknowledged. Records that are appended while the disk is busy are synced together.
 */
import { generation } from '../patterns/generation-clock/generation.ts';
import { lowWaterMark } from '../patterns/low-water-mark/low-water-mark.ts';
import type { ReplicatedState } from '../patterns/low-water-mark/replicated-state.ts';
import { snapshotEvery } from '../patterns/low-water-mark/snapshot-policy.ts';
import { openSnapshots } from '../patterns/low-water-mark/snapshots.ts';
import { openSegments } from '../patterns/segmented-log/segmented-log.ts';
import { updateQueue } from '../patterns/singular-update-queue/singular-update-queue.ts';
import {
  beforeFirst,
  logIndex,
  type LogEntry,
  type LogIndex,
} from '../patterns/write-ahead-log/entry.ts';
import { openWriteAheadLog } from '../patterns/write-ahead-log/write-ahead-log.ts';
import type { Env } from '../sdk/env.ts';
import type { LogBounds } from './log-bound.ts';

export interface OwnLog<Command> {
  /**
   * Appends the record; `applied` is called when it is on disk and in the state. False if too many
   * records wait; the record is then dropped.
   */
  readonly append: (record: Command, applied: () => void) => boolean;
  /**
   * Appends a record that depends on the state: `make` receives the records that are not in the
   * state yet. If it returns none, `applied` is called immediately.
   */
  readonly change: (
    make: (unapplied: readonly Command[]) => Command | undefined,
    applied: () => void,
  ) => boolean;
  /** The number of records on disk. */
  readonly size: number;
}

export interface OwnLogOptions<Command> {
  readonly bounds: LogBounds;
  /**
   * Empty when the log is opened; the snapshot and the records after it are then loaded into it.
   */
  readonly state: ReplicatedState;
  /** Applies one record to the state. No two records ever have the same index. */
  readonly apply: (record: Command, index: LogIndex) => void;
  /** Whether no other node has the log's contents, so that damage is a loss. Default: true. */
  readonly isOnlyCopy?: boolean;
  /** Maximum number of records that wait for the disk. Default: unlimited. */
  readonly waitingMax?: number;
  /** Opens the log. A planted bug (`--bug`) passes a faulty replacement. */
  readonly openLog?: typeof openWriteAheadLog;
  /** The disk failed: the node must exit. */
  readonly failed: (error: unknown) => void;
}

/** The log of a single node has no leaders, so all its entries have the same generation. */
const onlyGeneration = generation(1);
const allEntries = { entriesMax: Infinity, bytesMax: Infinity };

/**
 * Restores the state from the newest snapshot and the records after it, and opens the log for
 * appending. Throws `DiskDamaged` if the files are damaged.
 */
export async function openOwnLog<Command>(
  env: Env,
  options: OwnLogOptions<Command>,
): Promise<OwnLog<Command>> {
  const { bounds, state, apply, failed } = options;
  const { isOnlyCopy = true, waitingMax = Infinity, openLog = openWriteAheadLog } = options;
  const snapshots = await openSnapshots(env);
  const { newest } = snapshots;
  const snapshotPosition = newest?.at ?? beforeFirst;
  const log = await openLog<Command>(env, {
    openSegments,
    segmentBytesMax: bounds['segment-bytes-max'],
    snapshot: snapshotPosition,
    isOnlyCopy,
  });
  if (newest !== undefined) state.load(JSON.parse(newest.state));
  for (const { command, index } of log.entriesFrom(
    logIndex(snapshotPosition.index + 1),
    allEntries,
  ))
    apply(command, index);

  /** Takes a snapshot when one is due, and then discards the records that it covers. */
  const compaction = lowWaterMark(env, {
    log,
    snapshots,
    state,
    policy: snapshotEvery({ entries: bounds['snapshot-after-entries'], ms: 0 }),
    entriesKept: 0,
    failed,
  });
  /** Records that were appended in memory, and wait for the next sync. */
  const unsynced: { readonly entry: LogEntry<Command>; readonly applied: () => void }[] = [];
  /** Runs the appends one at a time, and calls `commit` once after each batch of them. */
  const queue = updateQueue({
    requestsMax: waitingMax,
    protocolRoom: 0,
    failed,
    async commit() {
      await log.sync();
      for (const { entry, applied } of unsynced.splice(0)) {
        apply(entry.command, entry.index);
        compaction.applied(entry);
        applied();
      }
    },
  });
  const append = (record: Command, applied: () => void): void =>
    void unsynced.push({ entry: log.append(onlyGeneration, record), applied });
  return {
    append: (record, applied) => queue.submit(() => append(record, applied), 'request'),
    change: (make, applied) =>
      queue.submit(() => {
        const record = make(unsynced.map(({ entry }) => entry.command));
        if (record === undefined) applied();
        else append(record, applied);
      }, 'request'),
    get size() {
      return log.last.index - log.first + 1;
    },
  };
}
