/**
 * What a power failure can make of one file's unsynced data. These functions only describe an
 * outcome, and the named ones take constant time. Each returns undefined if it does not apply.
 *
 * The size is one that the file has had, or a page boundary. Below it, each sector has a content
 * that it has had since the last sync.
 */
import { type ByteRange, pageBytes } from '../file-bytes.ts';
import type { Random } from '../../../../core/random.ts';
import { atomicPartsOf, type DirtyPage, type DirtyPages } from './dirty-pages.ts';
import { intersects, roundDown, roundUp, wholeFile } from './ranges.ts';
import type { RecentWrite } from './recent-writes.ts';
import type { UnsyncedSize } from './unsynced-size.ts';

export interface UnsyncedFile {
  readonly size: number;
  readonly sizes: UnsyncedSize;
  readonly pages: DirtyPages;
  readonly writes: readonly RecentWrite[];
  /** What one of the file systems writes without a sync. */
  readonly flushed: {
    /** The content of a file when it is renamed over another (`auto_da_alloc`). */
    readonly byExt4?: { readonly order: number; readonly size: number };
    /** The appends before a change of the size (`xfs_setattr_size`). */
    readonly byXfs?: ByteRange;
  };
}

export interface FileOutcome {
  /** For the signature of a state. */
  readonly name: string;
  readonly size: number;
  /** These ranges are as at the last sync. */
  readonly lost: readonly ByteRange[];
  /** The recent write with this index is undone from the position `at`, and later ones entirely. */
  readonly stop?: { readonly index: number; readonly at: number };
  readonly isPosixOnly?: true;
}

export type OutcomeOf = (file: UnsyncedFile) => FileOutcome | undefined;

export const dataKept = ({ size }: UnsyncedFile): FileOutcome => ({ name: 'kept', size, lost: [] });

export const dataLost = ({ sizes }: UnsyncedFile): FileOutcome => ({
  name: 'lost',
  size: sizes.onDisk,
  lost: [wholeFile],
});

/** The new size without the appended data. Overwrites are kept, so they may point to the zeros. */
export const zeros: OutcomeOf = ({ size, sizes }) =>
  size > sizes.onDisk
    ? { name: 'zeros', size, lost: [[roundDown(sizes.onDisk), Infinity]] }
    : undefined;

/** Stops inside the last write that can be torn, or else before the last of several writes. */
export const torn: OutcomeOf = (file) => {
  const { writes } = file;
  const last = writes.findLastIndex(({ tearAt }) => tearAt !== undefined);
  if (last < 0) return writes.length > 1 ? stopBefore(file, writes.length - 1) : undefined;
  // An append that is torn inside a page leaves zeros, as `tornZeros` does. So prefer a short file.
  const index = isAppend(writes[last]!) ? writes.findLastIndex(canBeCut) : -1;
  if (index < 0) return tear(file, last, writes[last]!.tearAt!);
  const at = writes[index]!.tearAt!;
  return {
    name: 'cut-at-page',
    size: Math.max(at, file.sizes.onDisk),
    lost: [],
    stop: { index, at },
  };
};

/** A torn append with its full length, where `torn` makes the file shorter. */
export const tornZeros: OutcomeOf = (file) => {
  const { writes } = file;
  const shorter = torn(file);
  if (shorter === undefined || shorter.name === 'torn' || shorter.size === file.size)
    return undefined;
  const index = writes.findLastIndex(({ tearAt }) => tearAt !== undefined);
  return index < 0
    ? tear(file, writes.length - 1, writes.at(-1)!.start)
    : tear(file, index, writes[index]!.tearAt!);
};

/** Loses one page or sector, if possible between two that are kept. */
export const holes: OutcomeOf = ({ size, pages }) => {
  const first = pages.dirty.values().take(3).toArray();
  const parts = first.length === 1 ? atomicPartsOf(first[0]!) : first.map(rangeOf);
  if (parts.length < 2) return undefined;
  return { name: 'hole', size, lost: [parts[parts.length > 2 ? 1 : 0]!] };
};

/** Keeps only the last write, such as a header without the data that it points to. */
export const reordered: OutcomeOf = ({ size: fullSize, sizes, pages, writes }) => {
  const last = writes.at(-1);
  if (last === undefined) return undefined;
  const edges = [last.start, last.end - 1].flatMap((at) => pages.dirty.get(roundDown(at)) ?? []);
  const edgeParts = edges.flatMap(atomicPartsOf);
  const own = edgeParts.filter((part) => intersects(part, [last.start, last.end]));
  const start = Math.min(last.start, ...own.map(([from]) => from));
  const end = Math.max(last.end, ...own.map(([, to]) => to));
  const size = last.end > sizes.onDisk ? Math.min(fullSize, roundUp(last.end)) : sizes.onDisk;
  const hasOtherPages = pages.dirty.size > (roundUp(end) - roundDown(start)) / pageBytes;
  if (!hasOtherPages && own.length === edgeParts.length && size === fullSize) return undefined;
  return {
    name: 'last-write-only',
    size,
    lost: [
      [0, start],
      [end, Infinity],
    ],
  };
};

/** Stops in the middle of the last write, however small it is. */
export const tornAtByte: OutcomeOf = ({ sizes, writes }) => {
  const last = writes.at(-1);
  if (last === undefined || last.end - last.start < 2) return undefined;
  const at = Math.floor((last.start + last.end) / 2);
  const size = Math.max(at, last.sizeBefore, sizes.onDisk);
  return {
    name: 'torn-at-byte',
    size,
    lost: [],
    stop: { index: writes.length - 1, at },
    isPosixOnly: true,
  };
};

/** Stops before any recent write, or after the last. */
export function randomStop(file: UnsyncedFile, random: Random): FileOutcome {
  const index = random.integer(0, file.writes.length);
  return index === file.writes.length ? dataKept(file) : stopBefore(file, index);
}

/** Cuts the appends at any page, or before any write. */
export function randomCut({ size, sizes }: UnsyncedFile, random: Random): FileOutcome | undefined {
  if (size === sizes.onDisk) return undefined;
  const at = random.chance(0.5)
    ? random.pick(sizes.appends).sizeBefore
    : roundDown(random.integer(roundDown(sizes.onDisk), roundUp(size) - 1));
  return { name: 'cut', size: Math.max(at, sizes.onDisk), lost: [] };
}

/** Loses each page, or each sector, with a chance of one half. */
export function randomHoles({ size, pages }: UnsyncedFile, random: Random): FileOutcome {
  const dirty = [...pages.dirty.values()];
  const parts = random.chance(0.5) ? dirty.map(rangeOf) : dirty.flatMap(atomicPartsOf);
  return { name: 'holes', size, lost: parts.filter(() => random.chance(0.5)) };
}

/** The pages and the size are from different moments. */
export function randomMix(file: UnsyncedFile, random: Random): FileOutcome {
  const { size } = randomCut(file, random) ?? file;
  const pages = random.chance(0.5) ? randomStop(file, random) : randomHoles(file, random);
  return { ...pages, name: 'mix', size: random.chance(0.25) ? file.size : size };
}

const rangeOf = ({ start }: DirtyPage): ByteRange => [start, start + pageBytes];

const isAppend = ({ end, sizeBefore }: RecentWrite): boolean => end > sizeBefore;

const canBeCut = ({ tearAt, sizeBefore }: RecentWrite): boolean =>
  tearAt !== undefined && tearAt >= sizeBefore && tearAt % pageBytes === 0;

export function stopBefore({ sizes, writes }: UnsyncedFile, index: number): FileOutcome {
  const { start, sizeBefore } = writes[index]!;
  return {
    name: 'cut-at-write',
    size: Math.max(sizeBefore, sizes.onDisk),
    lost: [],
    stop: { index, at: start },
  };
}

function tear({ sizes, writes }: UnsyncedFile, index: number, at: number): FileOutcome {
  const { end, sizeBefore } = writes[index]!;
  return {
    name: 'torn',
    size: Math.max(end, sizeBefore, sizes.onDisk),
    lost: [],
    stop: { index, at },
  };
}
