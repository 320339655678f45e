/**
 * Sums the coverage of many runs, and saves it in `coverage/counts.json` for a resumed campaign. A
 * file has one count for each of its points: its statements, functions, branches and `catch`
 * clauses.
 */
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { count, object, readJson, text } from '../../store/read-json.ts';
import type { FileCoverage } from './run-coverage.ts';

export interface FileTotals extends FileCoverage {
  /** For each point, the lowest number of a run that entered it; -1 for none. */
  readonly firstRuns: readonly number[];
}

const fileFields = {
  path: text,
  hash: text,
  counts: z.array(count, 'a list of counts'),
  source: text.exactOptional(),
};

export const coverageSchema = z.array(object(fileFields), 'a list of files');

const totalsSchema = object({
  runs: count,
  files: z.array(
    object({ ...fileFields, firstRuns: z.array(z.int(), 'a list') }),
    'a list of files',
  ),
});

export class CoverageTotals {
  readonly #files = new Map<string, FileTotals>();
  #runs = 0;

  get runs(): number {
    return this.#runs;
  }

  get files(): readonly FileTotals[] {
    return [...this.#files.values()].toSorted((a, b) => (a.path < b.path ? -1 : 1));
  }

  addRun(run: number, files: readonly FileCoverage[]): void {
    this.#runs += 1;
    for (const file of files)
      this.#add({ ...file, firstRuns: file.counts.map((each) => (each > 0 ? run : -1)) });
  }

  /** Adds what was saved in the folder, if anything. */
  addSaved(folder: string): void {
    const path = join(folder, 'counts.json');
    if (!existsSync(path)) return;
    const { runs, files } = readJson(path, totalsSchema);
    this.#runs += runs;
    for (const file of files) this.#add(file);
  }

  save(folder: string): void {
    const path = join(folder, 'counts.json');
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${path}.tmp`, JSON.stringify({ runs: this.#runs, files: this.files }));
    renameSync(`${path}.tmp`, path);
  }

  /** If the file's content has changed, its earlier counts are discarded. */
  #add(file: FileTotals): void {
    const before = this.#files.get(file.path);
    if (before?.hash !== file.hash) return void this.#files.set(file.path, file);
    // Returns the earlier of two first runs, where -1 means never.
    const earlier = (first: number, index: number): number => {
      const other = before.firstRuns[index] ?? -1;
      return first < 0 || other < 0 ? Math.max(first, other) : Math.min(first, other);
    };
    this.#files.set(file.path, {
      ...before,
      ...file,
      counts: file.counts.map((each, index) => each + (before.counts[index] ?? 0)),
      firstRuns: file.firstRuns.map(earlier),
    });
  }
}
