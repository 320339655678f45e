/** The table of runs, and the table of their failures. Both expect the runs sorted newest first. */
import { formatCount, countWithNoun } from '../../../report/page/format.ts';
import type { ListedRun } from '../model.ts';
import type { RunComparison } from './comparison.ts';
import { coloured, growingTable, nemesesOf, runLink } from './parts.ts';

export function runTable(
  runs: readonly ListedRun[],
  comparison: RunComparison,
): HTMLElement | undefined {
  const head = ['Compare', 'Started (UTC)', 'Verdict', 'System', 'Workload', 'Nemesis', 'Seed'];
  return growingTable([...head, 'Summary'], runs, 50, (run) => [
    comparison.checkbox(run),
    runLink(run),
    coloured(run.verdict),
    run.system,
    run.workload,
    nemesesOf(run).join(', '),
    run.seed,
    run.summary,
  ]);
}

/** A row for each fingerprint, which identifies a kind of failure and begins with its verdict. */
export function groupTable(runs: readonly ListedRun[]): HTMLElement | undefined {
  const pairs = runs.flatMap((run) => run.fingerprints.map((name) => ({ name, run })));
  const groups = [...Map.groupBy(pairs, ({ name }) => name)].toSorted(
    ([a, ofA], [b, ofB]) => rankOf(a) - rankOf(b) || ofB.length - ofA.length,
  );
  const head = ['Runs', 'Fingerprint', 'First run', 'Smallest run'];
  return growingTable(head, groups, 8, ([name, members]) => {
    const all = members.map(({ run }) => run);
    const first = all.at(-1)!;
    const smallest = all.reduce((a, b) => (sizeOf(a) < sizeOf(b) ? a : b));
    return [
      `${formatCount(all.length)} ×`,
      coloured(verdictOf(name), name),
      runLink(first, `seed ${first.seed}`),
      runLink(smallest, `seed ${smallest.seed}, ${countWithNoun(sizeOf(smallest), 'operation')}`),
    ];
  });
}

const sizeOf = ({ facts }: ListedRun): number => Number(facts['operations']);

const verdictOf = (fingerprint: string): string => fingerprint.split(' ', 1)[0]!;

/** Violations first, as in the terminal. */
const rankOf = (fingerprint: string): number =>
  ['invalid', 'error', 'unknown'].indexOf(verdictOf(fingerprint));
