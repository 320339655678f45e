/** Collects what a power failure has changed, as the evidence of the fault. */
import type { DiskChange, LossModel, PowerLoss } from '../../../../core/faults/power-loss.ts';
import type { SimulatedFile } from '../file.ts';
import type { Inode } from '../inodes.ts';
import { lostNames } from './lost-names.ts';
import type { FileSystem } from './file-systems.ts';
import { type LostRange, mergeRanges } from './lost-ranges.ts';
import type { NamesEntry } from './metadata-journal.ts';
import type { TreePaths } from './tree-paths.ts';

/** The evidence is part of the history, and a database may have any number of dirty pages. */
const changesMax = 100;

export class LossReport {
  readonly #before: TreePaths;
  readonly #after: TreePaths;
  readonly #nowMs: number;
  readonly #names: DiskChange[] = [];
  readonly #ranges = new Map<SimulatedFile, readonly LostRange[]>();

  constructor(before: TreePaths, after: TreePaths, nowMs: number) {
    this.#before = before;
    this.#after = after;
    this.#nowMs = nowMs;
  }

  /** The entries have been undone. A name that was created and removed again has not changed. */
  addNames(newestFirst: readonly NamesEntry[]): void {
    const latest = new Map<string, Inode | undefined>();
    const changed = new Map<string, DiskChange>();
    for (const { changes, atMs } of newestFirst)
      for (const change of changes) {
        const { folder, name, inode } = change;
        const key = `${folder.number}/${name}`;
        if (!latest.has(key)) latest.set(key, inode);
        const left = folder.entries.get(name);
        if (left === latest.get(key)) continue;
        changed.set(key, {
          file: this.#after.ofName(change) ?? this.#before.ofName(change) ?? name,
          kind: left === undefined ? 'name-lost' : 'name-restored',
          ageMs: this.#ageOf(atMs),
        });
      }
    this.#names.push(...changed.values());
  }

  addRanges(file: SimulatedFile, ranges: readonly LostRange[]): void {
    this.#ranges.set(file, mergeRanges([...(this.#ranges.get(file) ?? []), ...ranges]));
  }

  finish(state: string, possibleOn: readonly FileSystem[]): PowerLoss {
    const byFile = Array.from(this.#ranges, ([content, ranges]) => {
      const file = this.#after.files.get(content)!;
      return ranges.map(({ atMs, ...range }): DiskChange => ({
        file,
        ...range,
        ageMs: this.#ageOf(atMs),
      }));
    });
    const groups = [...byFile, ...this.#names.map((change) => [change])];
    const all = groups.flat();
    // Each file gets its first range listed before any gets its second.
    const listed = new Set(
      groups
        .flatMap((group) => group.slice(0, changesMax).map((change, rank) => ({ change, rank })))
        .toSorted((a, b) => a.rank - b.rank)
        .slice(0, changesMax)
        .map(({ change }) => change),
    );
    return {
      bytesLost: this.#bytesLost(),
      ...lostNames(byPath(this.#before), byPath(this.#after)),
      state,
      model: all.length === 0 ? 'both' : modelOf(possibleOn),
      changes: all.filter((change) => listed.has(change)),
      ...(all.length > listed.size && { changesLeftOut: all.length - listed.size }),
      ...(all.length > 0 && { ageMsMax: all.reduce((max, { ageMs }) => Math.max(max, ageMs), 0) }),
    };
  }

  /** A file that has lost its name counts in full. */
  #bytesLost(): number {
    let bytes = 0;
    for (const file of this.#before.files.keys()) {
      if (!this.#after.files.has(file)) bytes += file.size;
      for (const { kind, start, end } of this.#ranges.get(file) ?? [])
        if (kind === 'cut' || kind === 'zeroed' || kind === 'reverted') bytes += end - start;
    }
    return bytes;
  }

  #ageOf(atMs: number): number {
    return Math.round(this.#nowMs - atMs);
  }
}

const modelOf = (possibleOn: readonly FileSystem[]): LossModel =>
  possibleOn.length > 1 ? 'both' : (possibleOn[0] ?? 'posix');

const byPath = ({ files }: TreePaths): Map<string, SimulatedFile> =>
  new Map(Array.from(files, ([file, path]) => [path, file]));
