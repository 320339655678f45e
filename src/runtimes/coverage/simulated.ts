/** The coverage of simulated nodes, which run in this process. */
import { fileURLToPath } from 'node:url';
import { isDspFile } from '../../core/host/origin.ts';
import type { Script } from './origins.ts';
import { textOf } from './text-of.ts';
import { type ScriptCounter, scriptCounter, type SourceCounts } from './script-counter.ts';
import { compiledAs, takeCounts } from './session.ts';
import { lineStartsOf } from './positions.ts';
import type { Wanted } from './wanted.ts';

const counters = new Map<string, ScriptCounter | undefined>();

/** V8 reports the loading of a module only once, perhaps in a run of another system. */
const ofFirstRun = new Map<string, Awaited<ReturnType<typeof takeCounts>>[number]>();

/** The counts since the last call. */
export async function simulatedCounts(wanted: Wanted): Promise<SourceCounts[]> {
  const all: SourceCounts[] = [];
  for (const taken of await takeCounts()) {
    const { url, scriptId, functions } = taken;
    if (!url.startsWith('file:')) continue;
    const path = fileURLToPath(url);
    const isOfDsp = isDspFile(path);
    if (isOfDsp && !ofFirstRun.has(url)) ofFirstRun.set(url, taken);
    if (wanted.isDemo ? !isOfDsp : compiledAs(scriptId) === undefined) continue;
    const key = `${wanted.system} ${scriptId}`;
    const isNew = !counters.has(key);
    if (isNew) {
      const script = scriptAt(path, scriptId, wanted);
      counters.set(key, script && scriptCounter(script, wanted.has));
    }
    const counter = counters.get(key);
    all.push(...(counter?.(functions) ?? []));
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

function scriptAt(path: string, scriptId: string, wanted: Wanted): Script | undefined {
  const compiled = compiledAs(scriptId);
  if (compiled !== undefined) return wanted.has(path) ? compiled : undefined;
  // The package has many modules in one file.
  const source = wanted.has(path) || path.endsWith('.js') ? textOf(path) : undefined;
  return source === undefined ? undefined : { path, source, lineStarts: lineStartsOf(source) };
}
