/**
 * Reads the coverage files that `recorder.cjs` wrote in the nodes of a real run, and deletes them.
 */
import { globSync, lstatSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { everyLineOf } from '../../store/lines.ts';
import type { Script } from './origins.ts';
import { recorderName } from './place-recorder.ts';
import { hashOf } from './run-coverage.ts';
import {
  type FunctionCounts,
  type ScriptCounter,
  scriptCounter,
  type SourceCounts,
} from './script-counter.ts';
import { lineStartsOf } from './positions.ts';
import type { CoverageFilter } from './wanted.ts';

/** One line of a coverage file: V8's counts for one script. */
interface Recorded {
  readonly url: string;
  /** Present only in the first line for this script. */
  readonly script?: Pick<Script, 'path' | 'source' | 'map'> & { lineLengths?: number[] };
  readonly functions: readonly FunctionCounts[];
}

const lineLengthMax = 2 ** 27;
/**
 * Converters from V8's counts to counts per source file, by a hash of system and script. They are
 * kept across runs, because building one parses the sources.
 */
const counters = new Map<string, ScriptCounter>();

export function* recordedCounts(
  runFolder: string,
  wanted: CoverageFilter,
): Generator<SourceCounts> {
  const pattern = `nodes/*/assertions/{coverage-*.jsonl,${recorderName}}`;
  for (const name of globSync(pattern, { cwd: runFolder })) {
    const path = join(runFolder, name);
    const byUrl = new Map<string, ScriptCounter>();
    if (name.endsWith('.jsonl') && lstatSync(path).isFile())
      for (const line of everyLineOf(path, lineLengthMax)) yield* countsIn(line, byUrl, wanted);
    rmSync(path, { force: true, recursive: true });
  }
}

/** Converts one line. `byUrl` holds the scripts that earlier lines of the file have introduced. */
function countsIn(
  line: string,
  byUrl: Map<string, ScriptCounter>,
  wanted: CoverageFilter,
): SourceCounts[] {
  let recorded: Recorded;
  try {
    recorded = JSON.parse(line) as Recorded;
  } catch {
    // The node was killed while it wrote.
    return [];
  }
  const { url, script, functions } = recorded;
  if (script !== undefined) {
    const key = hashOf(JSON.stringify([wanted.system, script]));
    if (!counters.has(key)) counters.set(key, scriptCounter(scriptOf(script), wanted.has));
    byUrl.set(url, counters.get(key)!);
  }
  return byUrl.get(url)?.(functions) ?? [];
}

function scriptOf({ lineLengths, ...script }: NonNullable<Recorded['script']>): Script {
  let offset = 0;
  const source = script.source ?? '';
  const lineStarts = lineLengths?.map((length) => {
    const start = offset;
    offset += length + 1;
    return start;
  });
  return { ...script, source, lineStarts: lineStarts ?? lineStartsOf(source) };
}
