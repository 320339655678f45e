/** The coverage of simulated nodes, which run in this process. */
import { fileURLToPath } from 'node:url';
import { isDspFile } from '../../core/host/origin.ts';
import type { Script } from './origins.ts';
import { textOf } from './text-of.ts';
import { type ScriptCounter, scriptCounter, type SourceCounts } from './script-counter.ts';
import { compiledAs, takeCounts } from './session.ts';
import { lineStartsOf } from './syntax.ts';
import type { Wanted } from './wanted.ts';

const counters = new Map<string, ScriptCounter | undefined>();

/** V8 reports the loading of a module only once, perhaps in a run of another system. */
const ofFirstRun = new Map<string, Awaited<ReturnType<typeof takeCounts>>[number]>();

/** The counts since the last call. `config` is the file whose bundle is that of the clients. */
export async function simulatedCounts(wanted: Wanted, config?: string): Promise<SourceCounts[]> {
  const all: SourceCounts[] = [];
  for (const taken of await takeCounts()) {
    const { url, functions } = taken;
    if (!url.startsWith('file:')) continue;
    const path = fileURLToPath(url);
    const isOfDsp = isDspFile(path);
    if (isOfDsp && !ofFirstRun.has(url)) ofFirstRun.set(url, taken);
    if (wanted.isDemo ? !isOfDsp : compiledAs(path) === undefined) continue;
    const key = `${wanted.system} ${url}`;
    const isNew = !counters.has(key);
    if (isNew) {
      const script = scriptAt(path, wanted);
      counters.set(key, script && scriptCounter(script, wanted.has));
    }
    const counter = counters.get(key);
    const counted = counter?.(functions) ?? [];
    if (counted.some((file) => file.path === config)) continue;
    all.push(...counted);
    const first = ofFirstRun.get(url);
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

function scriptAt(path: string, wanted: Wanted): Script | undefined {
  const compiled = compiledAs(path);
  if (compiled === undefined) {
    // The package has many modules in one file.
    const source = wanted.has(path) || path.endsWith('.js') ? textOf(path) : undefined;
    return source === undefined ? undefined : { path, source, lineStarts: lineStartsOf(source) };
  }
  const { text, map } = compiled;
  const lineStarts = lineStartsOf(text);
  if (map !== undefined) return { path, source: '', lineStarts, map };
  if (!wanted.has(path)) return undefined;
  // The simulator's wrapper is on the first line.
  const source = textOf(path) ?? '';
  return { path, source, lineStarts, shift: firstLineOf(text) - firstLineOf(source) };
}

const firstLineOf = (text: string): number => text.split('\n', 1)[0]!.length;
