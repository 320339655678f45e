/**
 * Describes a finding for the report: as a table that shows the trial beside its references, and as
 * one sentence about what differs.
 */
import { fields } from '../../src/core/data/fields.ts';
import { type TrialComparison, plural } from '../../src/core/findings/explore.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import {
  type ReferenceBaseline,
  onePerLabel,
  factsAt,
  type MaskedObservation,
  varies,
} from './baseline.ts';
import { essential, type RowFact } from './facts.ts';
import { anyTime, anyValue, json } from './masks.ts';

const rowsMax = 20;
const cellLengthMax = 240;

/** The table has a row for each reply, and for each cell or read that differs between columns. */
export function comparisonTable(
  baseline: ReferenceBaseline,
  run: MaskedObservation,
  heading: string,
  changed: readonly RowFact[],
): TrialComparison {
  const ids = baseline.subject.requests.map(({ id }) => id);
  const names = ids[0] === ids[1] ? ids.map((id, actor) => `${id} ${'AB'[actor]}`) : ids;
  const isPair = ids.length > 1;
  const outcomes = [run, ...(isPair ? baseline.serial : [baseline.nothing, ...baseline.alone])];
  const row = (label: string, cellOf: (outcome: MaskedObservation) => string) => ({
    label,
    cells: outcomes.map(cellOf),
  });
  const facts = onePerLabel([
    ...essential(changed),
    ...changed,
    ...outcomes.flatMap((each) => each.facts),
  ]);
  const differences = [
    ...facts.map((fact) => row(fact.label, cellFormatter(fact, outcomes))),
    ...Object.keys(run.reads)
      .filter((name) => !baseline.leftOut.reads.includes(name))
      .map((name) => row(`${name} afterwards`, ({ reads }) => json(reads[name]))),
  ].filter(({ cells }) => new Set(cells).size > 1);
  const rows = [
    ...names.map((name, actor) =>
      row(`reply to ${name}`, ({ replies }) => replies[actor]?.status ?? 'not sent'),
    ),
    ...differences.slice(0, rowsMax),
  ];
  const orders = [names, names.toReversed()].map((order) => order.join(', then '));
  return {
    columns: [heading, ...(isPair ? orders : ['nothing', 'once'])],
    rows: rows.map(({ label, cells }) => ({
      label,
      cells: excerpts(cells, cellLengthMax),
    })),
    omitted: Math.max(0, differences.length - rowsMax),
  };
}

/**
 * Returns the function that fills the table's cells for one fact. For a new row it shows the
 * columns that differ, or else the first few whose values are not masked or empty.
 */
function cellFormatter(
  fact: RowFact,
  outcomes: readonly MaskedObservation[],
): (outcome: MaskedObservation) => string {
  if (fact.kind === 'update') return (outcome) => cellIn(outcome, fact);
  const all = outcomes.flatMap((each) => factsAt(each, fact));
  const sample = fields(fact.value);
  const varying = Object.keys(sample).filter((name) =>
    varies(all, ({ value }) => fields(value)[name]),
  );
  const informative = Object.keys(sample).filter(
    (name) => ![anyTime, anyValue, null, ''].includes(sample[name] as string),
  );
  const columns = varying.length > 0 ? varying : informative.slice(0, 4);
  const describe = ({ value }: RowFact): string =>
    typeof value === 'string'
      ? value
      : columns.map((name) => `${name} = ${formatValue(fields(value)[name])}`).join(', ');
  return (outcome) => {
    const rows = factsAt(outcome, fact).map((each) => `(${describe(each)})`);
    if (rows[0] === '()') return String(rows.length);
    return rows.length === 0 ? 'none' : `${rows.length}: ${rows.toSorted().join(' ')}`;
  };
}

/** Long values are shown from just before their first difference. */
function excerpts(values: readonly string[], lengthMax: number): string[] {
  const long = values.filter(({ length }) => length > lengthMax);
  const firstDifference =
    long[0]?.split('').findIndex((char, i) => long.some((text) => text[i] !== char)) ?? 0;
  const start = firstDifference - lengthMax / 2;
  return values.map((text) =>
    shortened(start > 0 && long.includes(text) ? `…${text.slice(start)}` : text, lengthMax),
  );
}

const formatValue = (value: unknown): string => json(value).replaceAll(/"(<[^"<>]+>)"/g, '$1');

const cellIn = (outcome: MaskedObservation, fact: RowFact): string =>
  formatValue((factsAt(outcome, fact)[0] ?? { value: fact.before }).value);

/** `products.stock is 4 instead of 3, and orders has 2 new rows instead of 1`. */
export function describeEffect(
  run: MaskedObservation,
  nearest: MaskedObservation,
  changed: readonly RowFact[],
): string {
  const clauses = onePerLabel([...essential(changed), ...changed]).map((fact) => {
    if (fact.kind === 'update') {
      const values = excerpts([cellIn(run, fact), cellIn(nearest, fact)], 48);
      return `${fact.name} is ${values.join(' instead of ')}`;
    }
    const noun = fact.kind === 'insert' ? 'new row' : 'deleted row';
    const [found, expected] = [run, nearest].map((each) => factsAt(each, fact).length);
    return found === expected
      ? `the ${noun}s of ${fact.name} differ`
      : `${fact.name} has ${plural(found!, noun)} instead of ${expected}`;
  });
  const more = clauses.length > 2 ? ` (${plural(clauses.length - 2, 'more difference')})` : '';
  return clauses.slice(0, 2).join(', and ') + more;
}
