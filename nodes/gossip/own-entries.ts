/**
 * This node's own writes: they are on its disk before they are sent to others. Other nodes' writes
 * are not stored, because their owners have them on disk.
 *
 * A write is an entry of the log, and its index there is its version. So no version is ever reused,
 * even after a crash.
 */
import { openOwnLog, type OwnLog } from '../kit/own-log.ts';
import type {
  GossipEntry,
  VersionedEntries,
} from '../patterns/gossip-dissemination/versioned-entries.ts';
import type { Env } from '../sdk/env.ts';
import type { Options } from './options.ts';
import type { Parts } from './parts.ts';

type Write = Omit<GossipEntry, 'version'>;

export interface OwnEntries {
  /**
   * Changes the value of the key, and calls back when that is durable; false if too many writes
   * wait.
   */
  write(key: string, change: (before: unknown) => unknown, written: () => void): boolean;
  readonly log: Pick<OwnLog<Write>, 'size'>;
}

/** Loads `entries` from the disk; throws `DiskDamaged` if it is damaged. */
export async function openOwnEntries(
  env: Env,
  parts: Parts,
  options: Options,
  entries: VersionedEntries,
  failed: (error: unknown) => void,
): Promise<OwnEntries> {
  /** This node's latest durable write of each key. */
  const byKey = new Map<string, GossipEntry>();
  const log = await openOwnLog<Write>(env, {
    bounds: options,
    state: {
      save: () => [...byKey.values()],
      load(saved) {
        for (const entry of saved as readonly GossipEntry[]) byKey.set(entry.key, entry);
      },
    },
    apply: (write, version) => void byKey.set(write.key, { ...write, version }),
    waitingMax: options['queued-writes-max'],
    openLog: parts.openWriteAheadLog,
    failed,
  });
  /** Adds durable writes to `entries`, from where gossip spreads them. */
  const publish = (newer: readonly GossipEntry[]): void =>
    entries.apply({ owner: env.node, since: 0, entries: newer });
  publish([...byKey.values()]);
  return {
    log,
    write(key, change, written) {
      // `unapplied` are earlier writes that still wait for the disk. The change builds on them.
      const nextWrite = (unapplied: readonly Write[]): Write => {
        const before = unapplied.findLast((each) => each.key === key) ?? byKey.get(key);
        return { key, value: change(before?.value) };
      };
      return log.change(nextWrite, () => {
        publish([byKey.get(key)!]);
        written();
      });
    },
  };
}
