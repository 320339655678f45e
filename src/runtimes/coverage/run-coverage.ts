/** The coverage of one run, as a worker reports it. */
import { hash } from 'node:crypto';
import { isAbsolute, relative } from 'node:path';
import { pathInDsp } from '../../core/host/origin.ts';
import { readSource } from './read-source.ts';
import type { SourceCounts } from './script-counter.ts';

export interface FileCoverage {
  /** Relative to the working folder, or to dsp for a demo system. */
  readonly path: string;
  readonly hash: string;
  /** One count for each point of the file (`points.ts`). */
  readonly counts: readonly number[];
  /** The file's text. A worker includes it only in every `sourceEvery`-th report. */
  readonly source?: string;
}

/**
 * A file's text is sent again after this many reports, because the report that carried it may have
 * been lost with its batch of runs.
 */
const sourceEvery = 20;

/** The files that this worker has reported, by real path. `sent` counts the reports. */
const reportedFiles = new Map<
  string,
  { source: string; path: string; hash: string; sent: number }
>();

/** Sums the counts of each file. If a file changed during the run, only its last text counts. */
export function runCoverage(all: Iterable<SourceCounts>): FileCoverage[] {
  return Array.from(Map.groupBy(all, ({ path }) => path).values(), (parts) => {
    const { path, source, counts } = parts.at(-1)!;
    const sums = counts.map(() => 0);
    for (const part of parts)
      if (part.source === source)
        part.counts.forEach((count, index) => void (sums[index]! += count));
    if (reportedFiles.get(path)?.source !== source)
      reportedFiles.set(path, {
        source,
        path: shownPath(path, source),
        hash: hashOf(source),
        sent: 0,
      });
    const file = reportedFiles.get(path)!;
    const withSource = file.sent++ % sourceEvery === 0 && { source };
    return { path: file.path, hash: file.hash, counts: sums, ...withSource };
  });
}

export const hashOf = (source: string): string => hash('sha256', source).slice(0, 16);

/**
 * Returns the path to report. A file in a container is matched to the project file that has the
 * same content and whose path is a suffix of its path.
 */
function shownPath(path: string, source: string): string {
  // The sources of dsp's demo systems are in a `nodes` folder, and are shown relative to dsp.
  if (/\/nodes\//.test(path) && pathInDsp(path) !== undefined) return pathInDsp(path)!;
  if (readSource(path) === source) return relative('.', path);
  const suffixes = path.split('/').map((_, at, parts) => parts.slice(at).join('/'));
  return suffixes.find((suffix) => !isAbsolute(suffix) && readSource(suffix) === source) ?? path;
}
