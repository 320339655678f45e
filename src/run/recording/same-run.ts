/** Compares the histories and the nodes' traces of two runs byte for byte. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { encodeEntry, encodeHeader } from '../../core/history/codec.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { equalIgnoringSecrets } from '../../core/text/secret-placeholder.ts';
import { topologyOf, serviceNodes } from '../../core/model/topology.ts';
import { everyLineOf } from '../../store/lines.ts';
import { readPlan } from '../../store/read-run.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { SimulatedRun } from '../simulate.ts';

/**
 * What must be equal: lines by file, with paths relative to the run's folder. The history is the
 * first.
 */
export type RunLines = readonly (readonly [file: string, lines: Iterable<string>])[];

export type Comparison =
  | { readonly same: true; readonly historyLines: number; readonly traceLines: number }
  | { readonly same: false; readonly difference: Difference };

/**
 * The earliest difference in true time. One of the two lines is absent where a file ends sooner.
 */
export interface Difference {
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  readonly recorded: string | undefined;
  readonly replayed: string | undefined;
}

/** The versions of dsp and Node of the two runs are not compared, nor are secrets. */
export function compareRuns(recorded: RunLines, replayed: RunLines): Comparison {
  const others = new Map(replayed);
  const compared = recorded.map(([file, lines]) => ({
    file,
    ...compareLines(lines, others.get(file) ?? []),
  }));
  const [first] = compared
    .flatMap(({ file, line, difference }) =>
      difference === undefined ? [] : [{ file, line, ...difference }],
    )
    .toSorted((a, b) => timeOf(a) - timeOf(b));
  if (first !== undefined) return { same: false, difference: first };
  const [historyLines = 0, ...traces] = compared.map(({ line }) => line - 1);
  return { same: true, historyLines, traceLines: traces.reduce((sum, each) => sum + each, 0) };
}

/** Compares up to the first line that differs, or to the end. `line` is the number of that line. */
function compareLines(recorded: Iterable<string>, replayed: Iterable<string>) {
  const others = replayed[Symbol.iterator]();
  let line = 1;
  for (const one of recorded) {
    const other = others.next();
    const text = other.done === true ? undefined : other.value;
    if (text === undefined || !equalIgnoringSecrets(one, text))
      return { line, difference: { recorded: one, replayed: text } };
    line++;
  }
  const { done, value } = others.next();
  return { line, difference: done === true ? undefined : { recorded: undefined, replayed: value } };
}

const timeOf = ({ recorded, replayed }: Difference): number =>
  Math.min(stampOf(recorded), stampOf(replayed));

/** A header has no time stamp and sorts first; a missing line sorts last. */
const stampOf = (line: string | undefined): number =>
  line === undefined
    ? Number.POSITIVE_INFINITY
    : Number(/"timeNs":(\d+)/.exec(line)?.[1] ?? Number.NEGATIVE_INFINITY);

/** The lines of a run in a folder. */
export const linesInFolder = (folder: string): RunLines => [
  [runFiles.history, readLines(folder, runFiles.history)],
  ...serviceNodes(topologyOf(readPlan(folder))).map((node) => {
    const file = traceFile(node);
    return [file, readLines(folder, file)] as const;
  }),
];

/** The lines of a run in memory, as they would be written. */
export function linesOf({ history, nodes, events }: SimulatedRun): RunLines {
  const traces = new Map(nodes.map((node) => [node, [] as string[]]));
  for (const event of events) traces.get(event.node)!.push(JSON.stringify(event));
  const entries = [encodeHeader(history.header), ...history.entries.map(encodeEntry)];
  return [
    [runFiles.history, entries.map((line) => withoutVersions(line.trimEnd()))],
    ...[...traces].map(([node, lines]) => [traceFile(node), lines] as const),
  ];
}

const traceFile = (node: NodeId): string => join(runFiles.nodes, node, 'trace.jsonl');

function* readLines(folder: string, file: string): Generator<string, void> {
  const path = join(folder, file);
  if (existsSync(path)) yield* everyLineOf(path).map(withoutVersions);
}

/** The set-up mark records tool versions, which may differ between equal runs. */
const withoutVersions = (line: string): string =>
  line.includes('"f":"set-up"') ? line.replace(/"value":\{[^{}]*\}/, '"value":{}') : line;
