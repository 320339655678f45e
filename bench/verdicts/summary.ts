/** What the manual shows of the board's rows: totals, groups and wrong verdicts. */
import { groupDescriptions } from './groups.ts';
import type { Form, Pair } from './pair.ts';
import type { BoardRow } from './rows.ts';
import { totalsOf } from './totals.ts';

type Cells = readonly string[];

const labels: Readonly<Record<Form, string>> = {
  whole: 'the whole command, as a user runs it',
  deciding: 'only the deciding step',
  first: 'a sweep with `--depth first`',
};

export function summaryOf(pairs: readonly Pair[], rows: readonly BoardRow[]): string {
  const { whole, deciding, first } = totalsOf(pairs, rows);
  return [
    `Of the scoreboard's ${pairs.length} bugs, ${whole.bugs} were tested with the whole command that a user would run, and dsp found ${whole.found}.`,
    `For ${deciding.bugs}, only the step that is known to show the bug was run, and it found ${deciding.found}. \`--depth first\` found ${first.found} of ${first.bugs}.`,
    `dsp accused ${whole.accused} of ${whole.twins} correct programs with the whole command, ${deciding.accused} of ${deciding.twins} with that step alone, and`,
    `${first.accused} of ${first.twins} at that depth.`,
  ].join('\n');
}

export function totalsTable(pairs: readonly Pair[], rows: readonly BoardRow[]): string {
  const totals = totalsOf(pairs, rows);
  return markdownTable(
    ['what ran', 'bugs found', 'twins accused', 'programs unknown', 'programs that ran only once'],
    (Object.keys(labels) as Form[]).map((form) => {
      const { bugs, found, twins, accused, unknown, runOnce } = totals[form];
      return [
        labels[form],
        share(found, bugs),
        share(accused, twins),
        share(unknown, bugs + twins),
        share(runOnce, bugs + twins),
      ];
    }),
  );
}

export function groupsTable(pairs: readonly Pair[], rows: readonly BoardRow[]): string {
  return markdownTable(
    ['group', 'pairs', 'found by the whole command', 'found by the deciding step', 'programs'],
    Object.entries(groupDescriptions).map(([group, description]) => {
      const members = pairs.filter(({ groups }) => groups.includes(group));
      const { whole, deciding } = totalsOf(members, rows);
      return [
        `\`${group}\``,
        String(members.length),
        share(whole.found, whole.bugs),
        share(deciding.found, deciding.bugs),
        description,
      ];
    }),
  );
}

/** Every pair that is a known miss, has a wrong run of any form, or has not been measured. */
export function missesTable(pairs: readonly Pair[], rows: readonly BoardRow[]): string {
  return markdownTable(
    ['pair', 'bug', 'what went wrong', 'known cause'],
    pairs.flatMap(({ name, bug, knownMiss }) => {
      const ofPair = rows.filter(({ pair }) => pair === name);
      const problems = ofPair.length > 0 ? ofPair.flatMap(problemsOf) : ['not measured'];
      if (problems.length === 0 && knownMiss === undefined) return [];
      return [[`\`${name}\``, bug, problems.join('; ') || '-', knownMiss ?? '-']];
    }),
  );
}

function problemsOf({ run, broken, twin }: BoardRow): string[] {
  const problems: string[] = [];
  const add = (outcome: string, count: number, runs: number): void => {
    if (count > 0) problems.push(`${outcome} in ${count} of ${runs} \`${run}\` runs`);
  };
  if (broken !== undefined) {
    const { runs, found, unknown, rightStep = found } = broken;
    add('missed', runs - found - unknown, runs);
    add('unknown', unknown, runs);
    add('found in an unexpected step', found - rightStep, runs);
  }
  if (twin !== undefined) {
    add('twin accused', twin.accused, twin.runs);
    add('twin unknown', twin.unknown, twin.runs);
  }
  return problems;
}

const share = (count: number, total: number): string =>
  total === 0 ? '-' : `${count} of ${total}`;

function markdownTable(header: Cells, rows: readonly Cells[]): string {
  const line = (cells: Cells): string => `| ${cells.join(' | ')} |`;
  return [line(header), `|${'---|'.repeat(header.length)}`, ...rows.map(line)].join('\n');
}
