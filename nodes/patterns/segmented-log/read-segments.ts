/**
 * Reads a segmented log when a node starts: only the segments that have entries after the newest
 * snapshot. Earlier ones are no longer needed and are removed; a crash may have left them behind.
 */
import {
  logIndex,
  type LogEntry,
  type LogIndex,
  type LogPosition,
} from '../write-ahead-log/entry.ts';
import { LogDamaged } from '../write-ahead-log/log-damaged.ts';
import type { Replayed } from '../write-ahead-log/replay.ts';
import type { SegmentEnv, SegmentOptions } from './segment-options.ts';
import { basesAmong, segmentName, type Segment, type SegmentRules } from './segment.ts';

export interface ReadLog {
  /** The position before the first entry. */
  readonly before: LogPosition;
  readonly entries: readonly LogEntry[];
}

/**
 * Reads the segment files among `names` in order. A segment's base is the index of its first entry,
 * and `replay` parses one file into entries, the length of its intact part (`sound`) and the state
 * of its tail.
 *
 * Cuts the unfinished (torn) write that a crash left. Throws `LogDamaged` for any other damage.
 */
export async function readSegments(
  rules: SegmentRules,
  env: SegmentEnv,
  { snapshot, replay }: SegmentOptions,
  names: readonly string[],
): Promise<ReadLog & { readonly segments: readonly Segment[] }> {
  const { files } = env;
  const segments: Segment[] = [];
  const entries: LogEntry[] = [];
  let before = snapshot;
  const bases = await neededBases(env, basesAmong(names), snapshot);
  for (const base of bases) {
    const name = segmentName(base);
    const replayed = replay((await files.read(name)) ?? new Uint8Array(), base);
    const isLast = base === bases.at(-1);
    if (rules.isUnfinished(replayed, isLast)) {
      env.log(`removed ${name}, which a crash had left unfinished`);
      await files.remove(name);
      continue;
    }
    if (segments.length === 0) before = replayed.before;
    const expectedBase = logIndex((entries.at(-1) ?? before).index + 1);
    throwIfDamaged(replayed, base, expectedBase, isLast);
    for (const entry of replayed.entries) entries.push(entry);
    segments.push({ base, name, bytes: replayed.sound });
    if (replayed.tail.kind !== 'torn') continue;
    env.log(`cut ${replayed.tail.bytes} bytes of an unfinished write from ${name}`);
    await files.truncate(name, replayed.sound);
  }
  return { before, entries, segments };
}

/** Removes the segments that the snapshot covers completely, and returns the bases of the rest. */
async function neededBases(
  { files }: SegmentEnv,
  bases: readonly LogIndex[],
  snapshot: LogPosition,
): Promise<LogIndex[]> {
  // The index in `bases` of the segment that has the first entry after the snapshot.
  const first = bases.findLastIndex((base) => base <= snapshot.index + 1);
  if (first < 0 && bases.length > 0)
    throw new LogDamaged(
      `the log is damaged: it begins with entry ${bases[0]}, and no snapshot has what was before`,
    );
  const obsoleteCount = Math.max(0, first);
  for (const base of bases.slice(0, obsoleteCount)) await files.remove(segmentName(base));
  return bases.slice(obsoleteCount);
}

function throwIfDamaged(
  { tail }: Replayed,
  base: LogIndex,
  expected: LogIndex,
  isLast: boolean,
): void {
  if (tail.kind === 'damaged') throw new LogDamaged(`the log is damaged: ${tail.why}`);
  if (base !== expected)
    throw new LogDamaged(
      `the log is damaged: segment ${base} begins where entry ${expected} is due`,
    );
  if (tail.kind === 'torn' && !isLast)
    throw new LogDamaged(`the log is damaged: segment ${base} ends in the middle of an entry`);
}
