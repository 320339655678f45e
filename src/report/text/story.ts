/**
 * Describes a small run line by line: each operation and fault with its time and its outcome.
 */
import { evidenceOf } from '../../core/faults/evidence.ts';
import { faultOutcomes } from '../../core/faults/timeline.ts';
import { type Entry, isClient, isNemesis, phaseProcess } from '../../core/history/entry.ts';
import { pair, type Operation } from '../../core/history/operation.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import { withRunTimes } from '../../core/text/timestamps.ts';

/** Operations listed for each phase. */
const listedMax = 40;

/**
 * Operations and faults from the start of the load, by their start times. With `originUs`,
 * timestamps in their values are shown as times of the run.
 */
export function storyOf(entries: readonly Entry[], originUs?: number): string[] {
  const load = entries.find(isMarkOf('load'));
  if (load === undefined) return [];
  const marks = entries.filter(
    (entry) => entry.process === phaseProcess && entry.index >= load.index,
  );
  const acts = ({ process }: Entry): boolean => isClient(process) || isNemesis(process);
  const { operations } = pair(entries, acts);
  const phases = marks.map((mark, at) => {
    const endIndex = marks[at + 1]?.index ?? entries.length;
    const within = operations.filter(
      ({ invokeIndex }) => invokeIndex > mark.index && invokeIndex < endIndex,
    );
    const rows = within.map((operation): Row => {
      const [time, who, what, became] = rowOf(operation, entries, load.timeNs);
      return [time, who, withRunTimes(what, originUs), withRunTimes(became, originUs)];
    });
    return { mark, rows };
  });
  const all = phases.flatMap(({ rows }) => rows);
  const widths = [0, 1, 2].map((column) => Math.max(...all.map((row) => row[column]!.length)));
  return phases.flatMap(({ mark, rows }) => {
    const title = `${secondsOf(mark.timeNs - load.timeNs)}  ${saysOf(mark)}`;
    const lines = rows.slice(0, listedMax).map((row) => inColumns(row, widths));
    const more =
      rows.length > listedMax ? [`           … and ${rows.length - listedMax} more`] : [];
    return (mark === load ? [] : [title]).concat(lines, more);
  });
}

const isMarkOf =
  (phase: string) =>
  ({ process, f }: Entry): boolean =>
    process === phaseProcess && f === phase;

/** The name of a phase, or another mark with its details. */
const saysOf = ({ f, value }: Entry): string =>
  f === 'node-exited' ? `${f} ${wordsIn(value).join(' ')}` : `· ${f}`;

const secondsOf = (timeNs: number): string => `${(timeNs / nsPerSecond).toFixed(3).padStart(7)} s`;

const inColumns = (row: Row, widths: readonly number[]): string =>
  row
    .map((cell, column) => cell.padEnd(widths[column] ?? 0))
    .join('  ')
    .trimEnd();

type Row = readonly [time: string, who: string, what: string, became: string];

function rowOf(operation: Operation, entries: readonly Entry[], beganNs: number): Row {
  const { callNs, process } = operation;
  const time = secondsOf(callNs - beganNs);
  const answer =
    operation.completeIndex === undefined ? undefined : entries[operation.completeIndex];
  if (isNemesis(process))
    return [
      time,
      process.slice('nemesis:'.length),
      faultOf(operation),
      provedOf(operation, answer),
    ];
  const node = answer?.node ?? entries[operation.invokeIndex]?.node;
  const who = `client ${process}${node === undefined ? '' : ` at ${node}`}`;
  return [time, who, askedOf(operation), becameOf(operation, answer)];
}

/** `write 22: 53` */
function askedOf({ f, key, input }: Operation): string {
  const what = key === undefined ? f : `${f} ${key}`;
  return input === null || input === undefined ? what : `${what}: ${JSON.stringify(input)}`;
}

function becameOf({ outcome, input, callNs }: Operation, answer: Entry | undefined): string {
  if (answer === undefined) return 'got no response';
  const after = `after ${Math.round(((answer.timeNs - callNs) / nsPerMs) * 10) / 10} ms`;
  if (outcome !== 'ok')
    return `${outcome === 'fail' ? 'failed' : 'unknown'} (${answer.error ?? '?'}) ${after}`;
  const result = JSON.stringify(answer.value);
  return result === JSON.stringify(input) && input !== null
    ? `ok ${after}`
    : `ok: ${result} ${after}`;
}

/** `start leader-alone blackhole n1 n2 n3`: the names in the value, without its fields. */
const faultOf = ({ f, input }: Operation): string => [f, ...wordsIn(input)].join(' ');

function wordsIn(value: unknown): string[] {
  if (value === null || value === undefined) return [];
  if (typeof value === 'object') return Object.values(value).flatMap(wordsIn);
  return [typeof value === 'string' ? value : JSON.stringify(value)];
}

const linksMax = 6;

/** The leader and the cut links are known only once the fault is applied. */
function provedOf({ outcome }: Operation, answer: Entry | undefined): string {
  const { leader, cut } = evidenceOf(answer?.value);
  return [
    faultOutcomes[outcome],
    ...(leader === undefined ? [] : [`leader ${leader}`]),
    ...(cut ? [`cut ${cut.length > linksMax ? `${cut.length} links` : cut.join(' ')}`] : []),
  ].join(', ');
}
