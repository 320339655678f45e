/**
 * The follower's side: assembles a snapshot from its chunks, and replaces its own state and the log
 * up to that point with it.
 *
 * The snapshot is durable before the log is touched. A crash in between is harmless: a node that
 * starts with a log that does not reach its snapshot restarts the log after it.
 */
import { always, sometimes } from '../../../src/assert/index.ts';
import type { Env } from '../../sdk/env.ts';
import type { CommittedLog } from '../high-water-mark/committed-log.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';
import type { WriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import type { SnapshotChunk } from './messages.ts';
import type { ReplicatedState } from './replicated-state.ts';
import type { StateSnapshot, Snapshots } from './snapshots.ts';

export interface SnapshotInstaller {
  /**
   * Receives the next chunk. Returns how much of the snapshot has arrived, or that it is installed.
   * Runs in the update queue.
   */
  receive(chunk: SnapshotChunk): Promise<'installed' | { readonly received: number }>;
}

export interface SnapshotInstallerOptions {
  readonly log: Pick<WriteAheadLog<unknown>, 'generationAt' | 'restartAfter'>;
  readonly committed: CommittedLog;
  readonly snapshots: Snapshots;
  readonly state: ReplicatedState;
}

export function snapshotInstaller(
  env: Pick<Env, 'trace'>,
  { log, committed, snapshots, state }: SnapshotInstallerOptions,
): SnapshotInstaller {
  const install = async (snapshot: StateSnapshot): Promise<void> => {
    const { at } = snapshot;
    await snapshots.keep(snapshot);
    // Unless the log has the snapshot's last entry, empty it so that it continues after that.
    if (log.generationAt(at.index) !== at.generation) await log.restartAfter(at);
    // `committed.mark` is the last applied entry. Heartbeats were handled during the awaits above,
    // and may have moved it past the snapshot.
    if (at.index <= committed.mark) return;
    state.load(JSON.parse(snapshot.state));
    committed.skipTo(at.index);
    always(committed.mark === at.index, 'an installed snapshot is the whole state');
    env.trace('snapshot-installed', { index: at.index, generation: at.generation });
  };
  return snapshotReceiver({ has: (index) => index <= committed.mark, install });
}

export interface SnapshotReceiverOptions {
  /** Whether the state already includes the entry at this index. */
  readonly has: (index: LogIndex) => boolean;
  readonly install: (snapshot: StateSnapshot) => Promise<void>;
}

/** Assembles snapshots from their chunks, and installs those that are newer than the state. */
export function snapshotReceiver({ has, install }: SnapshotReceiverOptions): SnapshotInstaller {
  /** The incomplete snapshot, with the text that has arrived so far. */
  let receiving: StateSnapshot | undefined;
  return {
    async receive({ at, from, text, isLast }) {
      if (has(at.index)) return 'installed';
      const textSoFar = receiving?.at.index === at.index ? receiving.state : '';
      // `sometimes` only records that a test run has reached this case.
      sometimes(from > 0, 'a snapshot arrives in several chunks');
      // A repeated or skipped chunk: the reply says where the sender has to continue.
      if (from !== textSoFar.length) return { received: textSoFar.length };
      const snapshot = { at, state: textSoFar + text };
      receiving = isLast ? undefined : snapshot;
      if (!isLast) return { received: snapshot.state.length };
      await install(snapshot);
      return 'installed';
    },
  };
}
