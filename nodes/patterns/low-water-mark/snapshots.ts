/**
 * Stores a node's newest snapshot: its replicated state at one index of the log. The snapshot is
 * one file with a checksum, which is replaced atomically.
 *
 * Position and state are in the same file. If the position were in another file, a crash between
 * the two writes could leave a state that lacks entries that the position claims.
 */
import { crc32 } from 'node:zlib';
import { replaceFile, type Files } from '../../sdk/files.ts';
import type { Writable } from '../../../src/core/data/writable.ts';
import type { Env } from '../../sdk/env.ts';
import { beforeFirst, type LogPosition } from '../write-ahead-log/entry.ts';
import { LogDamaged } from '../write-ahead-log/log-damaged.ts';

export interface StateSnapshot {
  /** The last entry that the state includes. */
  readonly at: LogPosition;
  /** As JSON. */
  readonly state: string;
}

export interface Snapshots {
  /** The newest durable snapshot. */
  readonly newest: StateSnapshot | undefined;
  /**
   * Replaces an older snapshot; resolves when it is durable. A snapshot never replaces a newer one.
   */
  keep(snapshot: StateSnapshot): Promise<void>;
}

export type OpenSnapshots = typeof openSnapshots;

const fileName = 'snapshot';

/** Reads the node's snapshot; throws `LogDamaged` if it is damaged. */
export const openSnapshots = async (env: Pick<Env, 'files' | 'trace'>): Promise<Snapshots> =>
  keptSnapshots(env, await readSnapshot(env.files), (snapshot) =>
    writeSnapshot(env.files, snapshot),
  );

/** Undefined if the node never wrote one; throws `LogDamaged` for a damaged file. */
export async function readSnapshot(files: Files): Promise<StateSnapshot | undefined> {
  const bytes = await files.read(fileName);
  return bytes && decode(bytes);
}

/** Resolves when the snapshot is durable. */
export const writeSnapshot = (files: Files, snapshot: StateSnapshot): Promise<void> =>
  replaceFile(files, fileName, encode(snapshot));

/** Starts with the snapshot `newest`, and makes later ones durable with `write`. */
export function keptSnapshots(
  env: Pick<Env, 'trace'>,
  newest: StateSnapshot | undefined,
  write: (snapshot: StateSnapshot) => Promise<void>,
): Snapshots {
  let lastWrite = Promise.resolve();
  const replace = async (snapshot: StateSnapshot): Promise<void> => {
    if (snapshot.at.index <= indexOf(snapshots.newest)) return;
    await write(snapshot);
    snapshots.newest = snapshot;
    traceDurable(env, snapshot);
  };
  if (newest !== undefined) traceDurable(env, newest);
  const snapshots: Writable<Snapshots> = {
    newest,
    // Sequential, because all write the same file.
    keep: (snapshot) => (lastWrite = lastWrite.then(() => replace(snapshot))),
  };
  return snapshots;
}

const indexOf = (snapshot: StateSnapshot | undefined): number =>
  (snapshot?.at ?? beforeFirst).index;

function traceDurable(env: Pick<Env, 'trace'>, { at, state }: StateSnapshot): void {
  const digest = crc32(state).toString(16).padStart(8, '0');
  env.trace('snapshot-durable', { index: at.index, generation: at.generation, digest });
}

/** The file is a line with the checksum of the rest, a line `index generation`, and the state. */
const encode = ({ at, state }: StateSnapshot): Uint8Array => {
  const text = `${at.index} ${at.generation}\n${state}`;
  return Buffer.from(`${crc32(text)}\n${text}`);
};

function decode(bytes: Uint8Array): StateSnapshot {
  const text = Buffer.from(bytes).toString('utf8');
  const afterChecksum = text.indexOf('\n') + 1;
  const afterPosition = text.indexOf('\n', afterChecksum) + 1;
  if (text.slice(0, afterChecksum) !== `${crc32(text.slice(afterChecksum))}\n`)
    throw new LogDamaged('the snapshot is damaged: its checksum is wrong');
  const [index, generation] = text.slice(afterChecksum, afterPosition).split(' ').map(Number);
  return {
    at: { index, generation } as LogPosition,
    state: text.slice(afterPosition),
  };
}
