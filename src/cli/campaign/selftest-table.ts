/**
 * The table of a selftest: each bug and each correct system under each nemesis, and the overall
 * result. A "hunt" is the search for one planted bug under one nemesis, and `right` holds the runs
 * of the correct systems.
 */
import type { HuntResult } from '../../campaign/hunt.ts';
import type { SelftestSummary } from '../../campaign/run-selftest.ts';
import type { CellSummary } from '../../campaign/summary.ts';
import { paint } from '../paint.ts';
import { textTableLines } from '../table.ts';
import { failureLine } from './closing.ts';

/** The last line says whether the selftest passed. */
export function selftestTable(selftest: SelftestSummary): string[] {
  const { hunts, leftOut, right, summary } = selftest;
  const missed = hunts.filter(({ found }) => !found);
  const caught = new Set(hunts.filter(({ found }) => found).map(({ bug }) => bug));
  return [
    ...textTableLines([
      head('bug', 'under', 'found', 'by', 'runs', 'CPU s'),
      ...hunts.map((each) => huntRow(each, caught.has(each.bug))),
      ...leftOut.map(({ bug, why }) => [bug, '', paint('yellow', 'left out'), why]),
    ]),
    ...missed.filter(({ foundOtherwise }) => foundOtherwise.length > 0).map(otherFindingsLine),
    ...(right === undefined ? [] : ['', ...correctSystemsTable(right.cells)]),
    ...(right?.failures ?? []).flatMap((row) => [failureLine(row), `  ${row.replay}`]),
    '',
    `${outcome(selftest)}: ${summary}`,
  ];
}

const outcome = ({ passed, complete }: SelftestSummary): string => {
  if (!complete) return paint(['bold', 'yellow'], 'not finished');
  return passed ? paint(['bold', 'green'], 'passed') : paint(['bold', 'red'], 'failed');
};

const head = (...words: readonly string[]): string[] => words.map((word) => paint('dim', word));

/**
 * The row of one hunt. If it did not find the bug, "no" is red, or only yellow if another nemesis
 * exposed the bug (`isCaught`).
 */
const huntRow = (
  { bug, nemesis, found, as, runs, cpuSeconds, errors }: HuntResult,
  isCaught: boolean,
): string[] => [
  bug,
  nemesis,
  found ? paint('green', 'yes') : paint(isCaught ? 'yellow' : 'red', 'no'),
  [as.join(', '), errors === 0 ? '' : `${errors} errors`].filter(Boolean).join('; '),
  String(runs),
  cpuSeconds.toFixed(1),
];

const otherFindingsLine = ({ bug, nemesis, foundOtherwise }: HuntResult): string =>
  `${bug} under ${nemesis} was found as ${foundOtherwise.join(', ')}, which is not its expected finding`;

const correctSystemsTable = (cells: readonly CellSummary[]): string[] =>
  textTableLines([
    head('right system', 'runs', 'valid', 'invalid', 'unknown', 'error', 'CPU s'),
    ...cells.map(({ name, confidence, cpuSeconds, ...counts }) => [
      name,
      ...[counts.runs, counts.valid, counts.invalid, counts.unknown, counts.error].map(String),
      cpuSeconds.toFixed(1),
      confidence ?? '',
    ]),
  ]);
