/** The coverage of simulated nodes, which run in this process. */
import { fileURLToPath } from 'node:url';
import { isDspFile } from '../../core/host/origin.ts';
import type { Script } from './origins.ts';
import { readSource } from './read-source.ts';
import { type ScriptCounter, scriptCounter, type SourceCounts } from './script-counter.ts';
import { compiledAs, takeCounts } from './session.ts';
import { lineStartsOf } from './positions.ts';
import type { CoverageFilter } from './wanted.ts';

/**
 * Converters from V8's counts to counts per source file, by system and script id. Undefined for a
 * script that is not wanted.
 */
const counters = new Map<string, ScriptCounter | undefined>();

/**
 * The first counts of each of dsp's own scripts. V8 reports a module's top-level code only once,
 * possibly during a run of another system.
 */
const firstCounts = new Map<string, Awaited<ReturnType<typeof takeCounts>>[number]>();

/** The counts since the last call. */
export async function simulatedCounts(wanted: CoverageFilter): Promise<SourceCounts[]> {
  const all: SourceCounts[] = [];
  for (const taken of await takeCounts()) {
    const { url, scriptId, functions } = taken;
    if (!url.startsWith('file:')) continue;
    const path = fileURLToPath(url);
    const isDspSource = isDspFile(path);
    if (isDspSource && !firstCounts.has(url)) firstCounts.set(url, taken);
    // A demo system is part of dsp's own sources. For any other system, only the scripts that were
    // compiled for its simulated nodes count.
    if (wanted.isDemo ? !isDspSource : compiledAs(scriptId) === undefined) continue;
    const key = `${wanted.system} ${scriptId}`;
    const isNew = !counters.has(key);
    if (isNew) {
      const script = scriptAt(path, scriptId, wanted);
      counters.set(key, script && scriptCounter(script, wanted.has));
    }
    const counter = counters.get(key);
    all.push(...(counter?.(functions) ?? []));
    // When a system first uses a script that was loaded earlier, add the counts of its top-level
    // code.
    const first = firstCounts.get(url);
    if (isNew && first !== undefined && first !== taken)
      all.push(...(counter?.(first.functions.filter(isWholeScript)) ?? []));
  }
  return all;
}

const isWholeScript = ({
  functionName,
  ranges,
}: {
  functionName: string;
  ranges: readonly { startOffset: number }[];
}) => functionName === '' && ranges[0]!.startOffset === 0;

function scriptAt(path: string, scriptId: string, wanted: CoverageFilter): Script | undefined {
  const compiled = compiledAs(scriptId);
  if (compiled !== undefined) return wanted.has(path) ? compiled : undefined;
  // A `.js` file may be a bundle of the package that contains wanted modules.
  const source = wanted.has(path) || path.endsWith('.js') ? readSource(path) : undefined;
  return source === undefined ? undefined : { path, source, lineStarts: lineStartsOf(source) };
}
