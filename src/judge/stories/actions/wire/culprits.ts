/** The actions behind a finding, judged by who wrote the rows that it is about. */
import type { PerformedAction } from '../../../../core/history/performed-actions.ts';
import { shortened } from '../../../../core/text/visible-text.ts';
import { overlaps, type Strike } from '../strikes.ts';
import { haveRaced, missesOf, overlapOf } from './conflicts.ts';
import { leadingMisses, weightOf } from './relevance.ts';
import { isTroubled, type Statement, tookEffect } from './statement.ts';
import { isOnTables, keyMatch, matchOf, type Subject } from './subject.ts';
import type { Traffic } from './traffic.ts';
import { hasValue, valuesOf } from './values.ts';

export interface Culprits {
  /** One, or two that raced or wrote last. */
  readonly actions: readonly PerformedAction[];
  readonly subject: Subject;
  /** Others that wrote the row while these ran. */
  readonly others: readonly PerformedAction[];
  /** The strength of the evidence; 0 if they only wrote to the invariant's tables. */
  readonly score: number;
  readonly hasRaced: boolean;
  readonly isOnlyWriter: boolean;
}

interface Writer {
  readonly action: PerformedAction;
  readonly statements: readonly Statement[];
  readonly match: number;
  /** It is among the best matches. The others have the row's values in other columns. */
  readonly isClose: boolean;
}

/** Comparing all pairs on a hot row would take quadratic time. */
const writersMax = 300;
const partnersMax = 8;

type IndexRange = Readonly<Record<'from' | 'to', number>>;

/** Among the actions that began in this range of the history. */
export function culpritsOf(
  subject: Subject,
  traffic: Traffic,
  range: IndexRange,
  strikes: readonly Strike[],
): Culprits[] {
  const all = writersOf(subject, traffic, range);
  const writers = all.filter(({ isClose }) => isClose);
  if (writers.length === 0) return [];
  const culprits = (some: readonly Writer[], bonus: number, hasRaced = false): Culprits => {
    const actions = some.map(({ action }) => action);
    const others = writers
      .map(({ action }) => action)
      .filter((each) => each.outcome === 'ok' && !actions.includes(each))
      .filter((each) =>
        actions.some((one) => one.callNs < each.returnNs && each.callNs < one.returnNs),
      );
    const score = Math.min(keyMatch, Math.max(...some.map(({ match }) => match))) * (1 + bonus);
    return { actions, subject, others, hasRaced, isOnlyWriter: writers.length === 1, score };
  };
  // A reader would blame a fault that merely coincided with the race.
  const clarityOf = ({ action: { outcome, callNs, returnNs } }: Writer): number =>
    2 * Number(outcome === 'ok') +
    Number(!strikes.some((each) => overlaps(each, callNs, returnNs)));
  const cutOff =
    writers.findLast(({ statements }) => statements.some(isTroubled)) ??
    writers.findLast(({ action }) => action.outcome === 'info');
  const races = all.flatMap((one, at) =>
    all.slice(at + 1, at + 1 + partnersMax).flatMap((other) => {
      if (one.action.outcome !== 'info' && other.action.callNs > one.action.returnNs) return [];
      if (!(one.isClose || other.isClose)) return [];
      // A shared check with a single write is weaker evidence than a request that was cut off.
      if (cutOff && !haveRaced(one.statements, other.statements)) return [];
      const misses = leadingMisses([one.statements, other.statements], subject);
      if (misses.length < 2) return [];
      const weight = Math.min(...misses.map((miss) => weightOf(miss, misses, subject)));
      const clarity =
        clarityOf(one) +
        clarityOf(other) +
        3 * (misses[0]!.overlap + misses[1]!.overlap) -
        Number(misses[0]!.write === misses[1]!.write);
      return {
        pair: [one, other],
        clarity,
        score: weight + clarity + 4 * Number(one.isClose && other.isClose),
      };
    }),
  );
  // Of equal races the last is shown, since a limit is only passed at the end.
  const race = races.toSorted((a, b) => a.score - b.score).at(-1);
  if (race !== undefined) return [culprits(race.pair, 2 + race.clarity, true)];
  return [cutOff ? culprits([cutOff], 1) : culprits(writers.slice(-2), 0)];
}

/** The headline, with the row that the picture shows in place of the first. */
export function withRow(summary: string, { subject, score }: Culprits): string {
  const { columns, values, isFirst } = subject;
  if (isFirst || score === 0) return summary;
  const cells = values.map((value, at) =>
    columns.length === values.length ? `${columns[at]}=${value}` : value,
  );
  const row = `${shortened(cells.join(', '), 60)} and more`;
  return summary.replace(/(?<=: found ).*?(?=( \([^()]*\))?$)/, () => row);
}

/** What the picture leaves open, or an empty string. */
export function othersSentence({ others, score, hasRaced }: Culprits): string {
  if (score === 0)
    return "The statements have none of the invariant's values, so others may have broken it.";
  const [first] = others;
  if (first === undefined || !hasRaced) return '';
  const more = others.length > 1 ? ` and ${others.length - 1} more` : '';
  return `Meanwhile ${first.action} ${first.id}${more} wrote the same data.`;
}

function writersOf(subject: Subject, traffic: Traffic, { from, to }: IndexRange): Writer[] {
  // The query may read a view, which no write names.
  const hasTables = traffic.all.some((each) => tookEffect(each) && isOnTables(each, subject));
  const writers = [...traffic.actions.values()].flatMap((action) => {
    const statements = traffic.statementsOf(action.id);
    const related = statements.filter((each) =>
      hasTables ? isOnTables(each, subject) : each.protocol !== undefined,
    );
    const writes = related.filter(tookEffect);
    if (writes.length === 0 || action.index < from || action.index > to) return [];
    // A row may be found by its name, and then updated by its primary key.
    const lookups = related.filter((each) => writes.some((write) => overlapOf(each, write) === 2));
    const match = Math.max(matchOf(writes, subject), matchOf(lookups, subject) / 2);
    return hasTables || match > 0 ? { action, statements, match } : [];
  });
  const best = writers.reduce((most, { match }) => Math.max(most, match), 0);
  const least = best < keyMatch ? 0.6 * best : best - (best % keyMatch);
  return writers
    .filter(({ match }) => match >= Math.min(least, 1))
    .map((each) => Object.assign(each, { isClose: each.match >= least }))
    .slice(-writersMax);
}

/**
 * The action that most likely interfered with `action`: one that missed its write and then wrote
 * the same row, or raced with it. With `orWriter`, also the last one to write what it read.
 */
export function rivalOf(
  { id, callNs, returnNs }: PerformedAction,
  traffic: Traffic,
  orWriter: boolean,
): number | undefined {
  const own = traffic.statementsOf(id);
  // Only the row with its id can have lost it; a lock or a counter is shared with many.
  const withId = own.filter((each) => tookEffect(each) && hasValue(valuesOf(each).sent, id));
  const exposed = orWriter || withId.length === 0 ? own : withId;
  const scored = [...traffic.actions.values()]
    .filter((other) => other.id !== id && other.callNs <= returnNs)
    .filter((other) => orWriter || other.returnNs >= callNs || other.outcome === 'info')
    .slice(-writersMax)
    .map((other) => {
      const statements = traffic.statementsOf(other.id);
      const shared = statements
        .filter((write) => tookEffect(write) && (orWriter || write.arrivedNs >= callNs))
        .findLast((write) => exposed.some((each) => overlapOf(each, write) === 2));
      const hasRaced = haveRaced(own, statements);
      const lastNs = exposed.findLast((each) => shared && overlapOf(each, shared) === 2)?.arrivedNs;
      const isLater = shared !== undefined && shared.arrivedNs > lastNs!;
      const hasOverwritten =
        isLater && !hasValue(valuesOf(shared).sent, id) && missesOf(statements, own).length > 0;
      const score =
        2 * Number(hasRaced && shared !== undefined) +
        2 * Number(hasOverwritten) +
        Number(orWriter && shared !== undefined && !isLater);
      return { id: other.id, score, gapNs: Math.abs((shared?.arrivedNs ?? 0) - (lastNs ?? 0)) };
    });
  return scored
    .toSorted((a, b) => a.score - b.score || b.gapNs - a.gapNs)
    .findLast(({ score }) => score > 0)?.id;
}
