/**
 * Crash points: the moments just before and just after a server changes its files. A point is a
 * call and a file pattern, such as the rename of `snap/*.tmp`, so all nodes and runs share it.
 */

export const diskCalls = ['write', 'sync', 'rename', 'unlink'] as const;
export const crashMoments = ['before', 'after'] as const;
export const crashKinds = ['kill', 'power-loss'] as const;

export type DiskCallName = (typeof diskCalls)[number];
export type CrashMoment = (typeof crashMoments)[number];
export type CrashKind = (typeof crashKinds)[number];

export interface DiskCall {
  readonly call: DiskCallName;
  /** The path in the data folder, as `filePatternOf` generalises it. A folder's ends with `/`. */
  readonly files: string;
}

export interface CountedDiskCall extends DiskCall {
  readonly count: number;
}

export interface CrashPoint extends DiskCall {
  readonly moment: CrashMoment;
}

export const diskCallName = ({ call, files }: DiskCall): string => `${call}:${files}`;

/** `after-rename:snap/*.tmp`, as options name a point. */
export const crashPointName = (point: CrashPoint): string =>
  `${point.moment}-${diskCallName(point)}`;

/** The inverse of `crashPointName`; undefined for any other string. */
export function parseCrashPoint(name: string): CrashPoint | undefined {
  const [, momentName, callName, files] = /^(\w+)-(\w+):([\w./*-]+)$/.exec(name) ?? [];
  const moment = crashMoments.find((each) => each === momentName);
  const call = diskCalls.find((each) => each === callName);
  if (moment === undefined || call === undefined || files === undefined) return undefined;
  return { moment, call, files };
}

/** The points before and after each of these calls. */
export const crashPointsAround = (calls: readonly DiskCall[]): CrashPoint[] =>
  calls.flatMap(({ call, files }) => crashMoments.map((moment) => ({ moment, call, files })));

/**
 * The crash that tells the most at this point. A kill certainly keeps the last change, such as the
 * truncation before a write. Elsewhere a power loss can do all that a kill does, and may also lose
 * what was not synced.
 */
export const crashKindAt = ({ moment, call }: CrashPoint): CrashKind =>
  call === 'write' || (moment === 'after' && call !== 'sync') ? 'kill' : 'power-loss';

/** `after the rename of snap/*.tmp, before the folder was synced`. */
export function describeCrashPoint({ moment, call, files }: CrashPoint): string {
  const nouns = { write: 'a write to', sync: 'the sync of', rename: 'the rename of' };
  const noun = call === 'unlink' ? 'the removal of' : nouns[call];
  const point = `${moment} ${noun} ${files === '/' ? 'the data folder' : files}`;
  const changesName = call === 'rename' || call === 'unlink';
  return moment === 'after' && changesName ? `${point}, before the folder was synced` : point;
}
