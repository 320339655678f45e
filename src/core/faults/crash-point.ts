/**
 * Crash points: the moments just before and just after a server changes its files. A point is a
 * call and a file pattern, such as the rename of `snap/*.tmp`, so all nodes and runs share it.
 */

const changingCalls = ['write', 'sync', 'rename', 'unlink', 'truncate', 'create'] as const;
/** `line` is not a call to the disk, but a kind of line in the node's log. */
export const diskCalls = [...changingCalls, 'open', 'stat', 'read', 'line'] as const;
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
  /** How often the node has made it while it was ready, and how often during its starts. */
  readonly count: number;
  readonly startCount: number;
  readonly late?: LateLine;
}

/** Why the thread that logged a line has moved on by the time that dsp sees the line. */
export type LateLine = 'container' | 'buffered' | 'verbose';

export interface CrashPoint extends DiskCall {
  readonly moment: CrashMoment;
}

export const diskCallName = ({ call, files }: DiskCall): string => `${call}:${files}`;

/** `after-rename:snap/*.tmp`, as options name a point. */
export const crashPointName = (point: CrashPoint): string =>
  `${point.moment}-${diskCallName(point)}`;

export const changesDisk = ({ call }: DiskCall): boolean =>
  changingCalls.some((each) => each === call);

/** Whether it has only characters that `filePatternOf` leaves in a path. */
export const isFilePattern = (word: string): boolean => /^[\w./*-]+$/.test(word);

/** The inverse of `diskCallName`; undefined for any other string. */
export function parseDiskCall(name: string): DiskCall | undefined {
  const [, callName, files = ''] = /^(\w+):(.+)$/.exec(name) ?? [];
  const call = diskCalls.find((each) => each === callName);
  return call !== undefined && isFilePattern(files) ? { call, files } : undefined;
}

/** The inverse of `crashPointName`; undefined for any other string. */
export function parseCrashPoint(name: string): CrashPoint | undefined {
  const call = parseDiskCall(name.slice(name.indexOf('-') + 1));
  return call && crashPointsAround([call]).find((point) => crashPointName(point) === name);
}

/** The points before and after each change, and after each line. A read has none. */
export const crashPointsAround = (calls: readonly DiskCall[]): CrashPoint[] =>
  calls.flatMap(({ call, files }) =>
    crashMoments
      .filter((moment) => changesDisk({ call, files }) || (call === 'line' && moment === 'after'))
      .map((moment) => ({ moment, call, files })),
  );

/**
 * The crash that tells the most at this point. A kill certainly keeps the last change, such as the
 * truncation before a write. Elsewhere a power loss can do all that a kill does, and may also lose
 * what was not synced.
 */
export const crashKindAt = ({ moment, call }: CrashPoint): CrashKind =>
  call === 'write' || (moment === 'after' && call !== 'sync') ? 'kill' : 'power-loss';

const nouns: Readonly<Record<DiskCallName, string>> = {
  write: 'a write to',
  sync: 'the sync of',
  rename: 'the rename of',
  unlink: 'the removal of',
  truncate: 'the truncation of',
  create: 'the creation of',
  open: 'the opening of',
  stat: 'a stat of',
  read: 'a read of',
  line: 'the log line',
};

/** `the sync of wal/*.wal`. */
export const describeDiskCall = ({ call, files }: DiskCall): string =>
  `${nouns[call]} ${files === '/' ? 'the data folder' : files}`;

/** `after the rename of snap/*.tmp, before the folder was synced`. */
export function describeCrashPoint({ moment, call, files }: CrashPoint): string {
  const point = `${moment} ${describeDiskCall({ call, files })}`;
  const changesName = call === 'rename' || call === 'unlink';
  return moment === 'after' && changesName ? `${point}, before the folder was synced` : point;
}
