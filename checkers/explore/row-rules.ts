/**
 * The rules of `dsp explore` for the rows that a race of two acknowledged requests inserts, deletes
 * or takes from a pool. They count: the race (`run`) must not have more or fewer of them than each
 * serial order in which both succeed (`acceptingOrders`), nor repeat a value that those keep
 * distinct.
 */
import { fields } from '../../src/core/data/fields.ts';
import type { RowRepeats } from '../../src/core/model/explore.ts';
import { byDeclaration, harmless } from '../intent/caveats.ts';
import { factsAt, type MaskedObservation, namesOf, onePerLabel } from './baseline.ts';
import { contentOf, essential, isCellFact, type RowFact } from './facts.ts';
import { json } from './masks.ts';
import { isBookkeepingColumn } from './names.ts';
import { pendingCaveat } from './pending-work.ts';
import {
  describeBothSucceeded,
  redirectCaveat,
  type Ruling,
  ruling,
  type TrialEvidence,
} from './ruling.ts';
import { isSymbolOrMask, symbolOf } from './symbols.ts';
import { effectOfFact } from './effects.ts';

export function findWrongRows(evidence: TrialEvidence): Ruling[] {
  return onePerLabel(essential(evidence.changed))
    .filter((fact) => !isCellFact(fact))
    .flatMap(
      (fact) =>
        findMissingRows(evidence, fact) ??
        findExtraRows(evidence, fact) ??
        findRepeatedValues(evidence, fact),
    );
}

/** Finds old rows that the race has deleted, and that even an order with a refusal keeps. */
export function findDestroyedRows({ baseline, run, when }: TrialEvidence): Ruling[] {
  const deleted = essential(run.facts).filter(({ kind }) => kind === 'delete');
  const usual = new Set(baseline.serial.flatMap(({ facts }) => facts.map(({ text }) => text)));
  // Requests that take any free row delete other ones in a race, but not more.
  const isSurplus = (fact: RowFact): boolean =>
    baseline.serial.every((each) => factsAt(each, fact).length < factsAt(run, fact).length);
  // Without a key, an update looks like a delete and an insert.
  const hasKey = ({ table }: RowFact): boolean =>
    (baseline.references.tables[table]?.key.length ?? 0) > 0;
  return namesOf(
    deleted.filter((fact) => !usual.has(fact.text) && isSurplus(fact) && hasKey(fact)),
  ).map((name) =>
    ruling('destroyed-rows', name, `rows that both serial orders keep are deleted ${when}`),
  );
}

/**
 * Finds a total that disagrees with its parts. A new invoice has the lines of one serial order, but
 * the sum of the other, so a line is marked as billed and never charged.
 */
export function findWrongTotal(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, run, acceptingOrders: orders } = evidence;
  if (baseline.predatesIntents) return undefined;
  for (const parent of onePerLabel(essential(run.facts))) {
    const hasOneRow = (each: MaskedObservation): boolean => factsAt(each, parent).length === 1;
    if (parent.kind !== 'insert' || ![run, ...orders].every(hasOneRow)) continue;
    const symbol = symbolOf(parent.table);
    const partsIn = ({ facts }: MaskedObservation): number =>
      facts.filter(({ table, text }) => table !== parent.table && text.includes(symbol)).length;
    const withSameParts = orders.find((order) => partsIn(order) === partsIn(run));
    const other = orders.find((order) => partsIn(order) !== partsIn(run));
    if (withSameParts === undefined || other === undefined) continue;
    const [found, right, outdated] = [run, withSameParts, other].map((each) =>
      fields(factsAt(each, parent)[0]!.value),
    );
    const column = Object.keys(found!).find(
      (name) =>
        baseline.isQuantity({ ...parent, column: name }, found![name]) &&
        found![name] === outdated![name] &&
        found![name] !== right![name],
    );
    if (column === undefined) continue;
    const name = `${parent.table}.${column}`;
    const summary = `${describeBothSucceeded(evidence)}, but ${name} disagrees with the rows that refer to it`;
    return ruling('wrong-value', name, summary, pendingCaveat(evidence));
  }
  return undefined;
}

function findMissingRows(evidence: TrialEvidence, fact: RowFact): Ruling | undefined {
  const { acceptingOrders, run, when } = evidence;
  const count = factsAt(run, fact).length;
  if (acceptingOrders.some((order) => factsAt(order, fact).length <= count)) return undefined;
  const summary = `an acknowledged change of ${fact.name} is missing ${when}`;
  return ruling('lost-write', fact.name, summary, pendingCaveat(evidence) ?? redirectCaveat(run));
}

/**
 * Finds more new rows than either order leaves.
 *
 *     inserted by     example                                       ruling
 *     one request     a line of an order that the other deletes     leftover-rows
 *     both            two carts for one customer                    duplicate-rows
 *     both, as sets   each replaces the tags, and both lists stay   duplicate-rows, as a warning
 */
function findExtraRows(evidence: TrialEvidence, fact: RowFact): Ruling | undefined {
  const { baseline, run } = evidence;
  const writerCount = baseline.alone.filter((each) => factsAt(each, fact).length > 0).length;
  const countOrdinary = (rows: readonly RowFact[]): number =>
    [...new Set(rows)].reduce((sum, row) => sum + (isSetApart(evidence, row) ? 0 : row.count), 0);
  if (fact.kind !== 'insert' || writerCount === 0) return undefined;
  if (!exceedsSerial(evidence, fact, countOrdinary)) return undefined;
  const summary = `${describeBothSucceeded(evidence)}, and left more rows in ${fact.name} than a serial run`;
  if (writerCount === 1)
    return ruling('leftover-rows', fact.name, summary, pendingCaveat(evidence));
  if (mayBeRepeated(evidence, fact))
    return ruling('duplicate-rows', fact.name, summary, byDeclaration('they may be repeated'));
  const hasDeletes = run.facts.some(({ kind, table }) => kind === 'delete' && table === fact.table);
  const isMerge =
    hasDeletes &&
    !exceedsSerial(
      evidence,
      fact,
      (rows, ofDigest) => ofDigest?.rows ?? repeatsIn(rows.map(contentOf)),
    );
  const caveat = isMerge
    ? harmless('the two sets are merged, and no row is there twice')
    : undefined;
  return {
    ...ruling('duplicate-rows', fact.name, summary, caveat),
    ...repeatedRecordsIn(evidence),
  };
}

/**
 * If the race has changed its object correctly, and has only more new rows beside it, those may be
 * a harmless history of that change. Only the team knows.
 */
export function repeatedRecordsIn({
  run,
  changed,
}: TrialEvidence): Pick<Ruling, 'damage' | 'dependsOnIntent'> {
  const surplus = essential(changed);
  const isBesideChange =
    surplus.length > 0 &&
    surplus.every(({ kind }) => kind === 'insert') &&
    essential(run.facts).some(({ kind }) => kind !== 'insert');
  if (!isBesideChange) return {};
  const repeated = onePerLabel(surplus).map(effectOfFact);
  return { damage: { isAcknowledged: true, repeated }, dependsOnIntent: true };
}

/** Only a declaration counts here, because no assumption excuses a race. */
export const mayBeRepeated = ({ baseline }: TrialEvidence, fact: RowFact): boolean =>
  fact.kind === 'insert' &&
  baseline.intents.declaredFor(effectOfFact(fact)).includes('at-least-once');

/** Finds columns such as an invoice number, in which both requests have stored the next value. */
function findRepeatedValues(evidence: TrialEvidence, fact: RowFact): Ruling[] {
  const { baseline, run } = evidence;
  const count = factsAt(run, fact).length;
  // If either order has fewer rows, their values cannot show that the race has repeated one.
  const hasOtherCount = baseline.serial.some((order) => factsAt(order, fact).length !== count);
  if (fact.kind !== 'insert' || hasOtherCount) return [];
  // After two plain overwrites, a log of changes has the same old value twice, or the same snapshot
  // of the old row. Neither is an effect of the requests.
  const oldValues = oldValuesOfOverwrites(evidence);
  const isCounted = (value: unknown): boolean =>
    typeof value !== 'object' && !oldValues.has(unquoted(value)) && !isSymbolOrMask(value);
  const isRepeated = (column: string): boolean =>
    exceedsSerial(evidence, fact, (rows, ofDigest) => {
      const values = rows.map(({ value }) => fields(value)[column]).filter(isCounted);
      return ofDigest && values.length > 0 ? ofDigest.values[column]! : repeatsIn(values);
    });
  return Object.keys(fields(fact.value))
    .filter((column) => !isBookkeepingColumn(column) && isRepeated(column))
    .map((column) => {
      const name = `${fact.table}.${column}`;
      const summary = `${describeBothSucceeded(evidence)} with the same ${name}, which differs in a serial run`;
      return ruling('duplicate-value', name, summary);
    });
}

/** The earlier values of the cells that the requests set differently, and where the last wins. */
function oldValuesOfOverwrites({ baseline, run }: TrialEvidence): Set<string> {
  const isOverwritten = (cell: RowFact): boolean => {
    const valueIn = (outcome: MaskedObservation) => factsAt(outcome, cell)[0]?.text;
    const [onlyA, onlyB] = baseline.alone.map(valueIn);
    const [aThenB, bThenA] = baseline.serial.map(valueIn);
    return onlyA !== onlyB && aThenB === onlyB && bThenA === onlyA;
  };
  const cells = run.facts.filter((fact) => isCellFact(fact) && isOverwritten(fact));
  return new Set(cells.map(({ before }) => unquoted(before)));
}

/** A log may store a number as a string. */
const unquoted = (value: unknown): string => (typeof value === 'string' ? value : json(value));

const repeatsIn = (values: readonly unknown[]): number => values.length - new Set(values).size;

/**
 * Whether `count` of the rows in the fact's table is higher in the race than in each order. A
 * digest repeats each sample, so it comes with the true numbers of repeats.
 */
function exceedsSerial(
  { acceptingOrders, run }: TrialEvidence,
  fact: RowFact,
  count: (rows: readonly RowFact[], ofDigest: RowRepeats | undefined) => number,
): boolean {
  const countIn = (outcome: MaskedObservation): number =>
    count(factsAt(outcome, fact), outcome.repeats?.[fact.table]);
  const inRace = countIn(run);
  return acceptingOrders.every((order) => inRace > countIn(order));
}

/**
 * Whether the service has marked a new row as an exception. If each undisturbed order is `placed`,
 * one that is `waitlisted` shows that the service noticed the race. Numbers do not count, because
 * the second booking of a seat also gets the next number.
 */
export function isSetApart({ baseline, run }: TrialEvidence, row: RowFact): boolean {
  const [first, second] = run.replies.map((reply) => reply?.digest);
  // If both clients got the same body, neither has learned that its row is an exception.
  if (row.kind !== 'insert' || (first !== undefined && first === second)) return false;
  const usualRows = baseline.expected.map((each) => factsAt(each, row));
  const sample = usualRows.find(({ length }) => length > 0)?.[0];
  const isWord = (value: unknown): boolean => typeof value === 'string' && !/[\d<]/.test(value);
  return Object.entries(fields(row.value)).some(([column, value]) => {
    const usual = fields(sample?.value)[column];
    if (value === usual || !(isWord(value) || typeof value === 'boolean')) return false;
    return usualRows.every((rows) => rows.every((each) => fields(each.value)[column] === usual));
  });
}
