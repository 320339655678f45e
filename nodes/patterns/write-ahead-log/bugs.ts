/** Wrong on purpose: write-ahead logs with one classic bug each. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { replaceFile } from '../../sdk/files.ts';
import {
  keptSnapshots,
  readSnapshot,
  writeSnapshot,
  type OpenSnapshots,
} from '../low-water-mark/snapshots.ts';
import type { LogPosition } from './entry.ts';
import { lengthOfRecord, parseWalRecord, type DecodeRecord } from './record.ts';
import { replay, type ReplayFile } from './replay.ts';
import { openLogBy, openWriteAheadLog, type OpenLog } from './write-ahead-log.ts';

export const writeAheadLogBugs = {
  'ack-before-fsync': {
    mistake: 'reports an entry as durable once it is written, before the disk is synced',
    // A killed process loses nothing that it has written, so only a power failure shows this.
    shows: { under: ['power-loss'], as: ['not-linearizable', 'committed-entries-agree'] },
    part: (env, options) =>
      openWriteAheadLog(
        { ...env, files: { ...env.files, syncFile: () => Promise.resolve() } },
        options,
      ),
  },
  // PostgreSQL's "fsyncgate" of 2018: Linux reports a failed fsync once and drops the pages that it
  // could not write, so the next fsync succeeds without them (https://lwn.net/Articles/752063/).
  'retry-failed-fsync': {
    mistake: 'retries a failed fsync, and treats its success as if both had succeeded',
    shows: { under: ['disk-error'], as: ['unexpected-exit'] },
    part: (env, options) => {
      const syncFile = (name: string): Promise<void> =>
        env.files.syncFile(name).catch(() => env.files.syncFile(name));
      return openWriteAheadLog({ ...env, files: { ...env.files, syncFile } }, options);
    },
  },
  'skip-torn-tail-cut': {
    mistake: 'continues after a torn write, and cannot read what follows it at the next start',
    shows: { under: ['power-loss'], as: ['unexpected-exit'] },
    part: (env, options) => openLogBy(replayWithoutCut, env, options),
  },
  'no-checksum': {
    mistake: 'reads records without comparing their checksums, so that a flipped bit is replayed',
    shows: {
      under: ['disk-damage'],
      as: ['committed-entries-agree', 'snapshots-agree', 'not-linearizable', 'unexpected-exit'],
    },
    part: (env, options) =>
      openLogBy((file, first) => replay(file, first, decodeUnchecked), env, options),
  },
  // FAST '18, Protocol-Aware Recovery (Alagappan et al.), and nats-server#7549: a log that is
  // truncated at any damage loses entries that its node had acknowledged.
  'cut-at-any-damage': {
    mistake: 'treats any damage as a torn write, and removes acknowledged entries after it',
    shows: { under: ['disk-damage'], as: ['not-linearizable', 'committed-entries-agree'] },
    part: (env, options) => openLogBy(replayToDamage, env, options),
  },
} satisfies PlantedBugs<OpenLog>;

/** Snapshots whose position in the log may be wrong. */
export const appliedIndexBugs = {
  // etcd#13766: after a crash between writing the index and writing its data, entries were skipped
  // (https://github.com/etcd-io/etcd/issues/13766).
  'applied-index-apart': {
    mistake: 'saves the index of the last applied entry first, and then the state, in another file',
    shows: {
      under: ['kill', 'power-loss'],
      as: ['snapshots-agree', 'not-linearizable'],
      options: { 'snapshot-after-entries': '5' },
    },
    async part(env) {
      const fileName = 'applied-index';
      const snapshot = await readSnapshot(env.files);
      const applied = await env.files.read(fileName);
      const at = applied && (JSON.parse(Buffer.from(applied).toString()) as LogPosition);
      return keptSnapshots(env, snapshot && at && { ...snapshot, at }, async (next) => {
        await replaceFile(env.files, fileName, Buffer.from(JSON.stringify(next.at)));
        await writeSnapshot(env.files, next);
      });
    },
  },
} satisfies PlantedBugs<OpenSnapshots>;

const replayWithoutCut: ReplayFile = (file, first) => {
  const replayed = replay(file, first);
  return replayed.tail.kind === 'torn' ? { ...replayed, tail: { kind: 'sound' } } : replayed;
};

const decodeUnchecked: DecodeRecord = (bytes, offset) => {
  const length = lengthOfRecord(bytes, offset);
  try {
    return length === undefined ? undefined : parseWalRecord(bytes, offset, length);
  } catch {
    return undefined;
  }
};

const replayToDamage: ReplayFile = (file, first) => {
  const replayed = replay(file, first);
  if (replayed.tail.kind !== 'damaged') return replayed;
  return { ...replayed, tail: { kind: 'torn', bytes: file.length - replayed.sound } };
};
