/**
 * Picks the actions that most likely caused a finding, among those that wrote the rows that it is
 * about (its subject). It prefers two actions that raced, then one that a fault interrupted, and
 * then the last writers. The choice only shapes the story, never the verdict.
 *
 * A miss is a read that did not see another action's write. `overlapOf` is 2 if two statements
 * touch the same row. A strike is a period in which a fault was active. `keyMatch` is the score of
 * a value that identifies the subject's row. All weights are heuristic.
 */
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { shortened } from '../../../core/text/visible-text.ts';
import { overlaps, type FaultHit } from '../fault-hits.ts';
import { haveRaced, missesOf, overlapOf } from './conflicts.ts';
import { leadingMisses, weightOf } from './relevance.ts';
import { wasHitByFault, type LoggedStatement, tookEffect } from './statement.ts';
import { isOnTables, keyMatch, matchOf, type FindingSubject } from './subject.ts';
import type { AttributedTraffic } from './traffic.ts';
import { hasValue, valuesOf } from './values.ts';

export interface Culprits {
  /** One action, or two that raced or wrote last. */
  readonly actions: readonly PerformedAction[];
  readonly subject: FindingSubject;
  /** Other successful actions that wrote the row while these ran. */
  readonly others: readonly PerformedAction[];
  /** The strength of the evidence; 0 if they only wrote to the invariant's tables. */
  readonly score: number;
  readonly hasRaced: boolean;
  readonly isOnlyWriter: boolean;
}

interface Writer {
  readonly action: PerformedAction;
  readonly statements: readonly LoggedStatement[];
  /** How well the action's writes fit the subject; see `matchOf`. */
  readonly match: number;
  /** Whether it is among the best matches. Other writers have the values in other columns. */
  readonly isClose: boolean;
}

/** These limit the search, because comparing all pairs on a hot row would take quadratic time. */
const writersMax = 300;
const partnersMax = 8;

type IndexRange = Readonly<Record<'from' | 'to', number>>;

/** Returns at most one result, from the actions that began in this range of the history. */
export function culpritsOf(
  subject: FindingSubject,
  traffic: AttributedTraffic,
  range: IndexRange,
  faultHits: readonly FaultHit[],
): Culprits[] {
  const allWriters = writersOf(subject, traffic, range);
  const writers = allWriters.filter(({ isClose }) => isClose);
  if (writers.length === 0) return [];
  const culprits = (chosen: readonly Writer[], bonus: number, hasRaced = false): Culprits => {
    const actions = chosen.map(({ action }) => action);
    const others = writers
      .map(({ action }) => action)
      .filter((each) => each.outcome === 'ok' && !actions.includes(each))
      .filter((each) =>
        actions.some((one) => one.callNs < each.returnNs && each.callNs < one.returnNs),
      );
    const score = Math.min(keyMatch, Math.max(...chosen.map(({ match }) => match))) * (1 + bonus);
    return { actions, subject, others, hasRaced, isOnlyWriter: writers.length === 1, score };
  };
  // Prefer races without a fault: a reader would blame one that merely coincided with the race.
  const clarityOf = ({ action: { outcome, callNs, returnNs } }: Writer): number =>
    2 * Number(outcome === 'ok') +
    Number(!faultHits.some((each) => overlaps(each, callNs, returnNs)));
  const interrupted =
    writers.findLast(({ statements }) => statements.some(wasHitByFault)) ??
    writers.findLast(({ action }) => action.outcome === 'info');
  // Pair each writer with the next few, and score the pairs that overlapped and missed a write.
  const races = allWriters.flatMap((one, index) =>
    allWriters.slice(index + 1, index + 1 + partnersMax).flatMap((other) => {
      if (one.action.outcome !== 'info' && other.action.callNs > one.action.returnNs) return [];
      if (!(one.isClose || other.isClose)) return [];
      // A shared check with a single write is weaker evidence than an interrupted request.
      if (interrupted && !haveRaced(one.statements, other.statements)) return [];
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
  // Among equal races the last one wins, since a limit is exceeded only at the end.
  const race = races.toSorted((a, b) => a.score - b.score).at(-1);
  if (race !== undefined) return [culprits(race.pair, 2 + race.clarity, true)];
  return [interrupted ? culprits([interrupted], 1) : culprits(writers.slice(-2), 0)];
}

/** Rewrites a finding's headline to quote the culprits' row instead of the first rejected row. */
export function withRow(summary: string, { subject, score }: Culprits): string {
  const { columns, values, isFirst } = subject;
  if (isFirst || score === 0) return summary;
  const cells = values.map((value, index) =>
    columns.length === values.length ? `${columns[index]}=${value}` : value,
  );
  const row = `${shortened(cells.join(', '), 60)} and more`;
  return summary.replace(/(?<=: found ).*?(?=( \([^()]*\))?$)/, () => row);
}

/** Returns a caveat about other actions that may be responsible, or an empty string. */
export function othersSentence({ others, score, hasRaced }: Culprits): string {
  if (score === 0)
    return "The statements have none of the invariant's values, so others may have broken it.";
  const [first] = others;
  if (first === undefined || !hasRaced) return '';
  const more = others.length > 1 ? ` and ${others.length - 1} more` : '';
  return `Meanwhile ${first.action} ${first.id}${more} wrote the same data.`;
}

/** Finds the actions that wrote to the subject's tables, and scores how well each fits it. */
function writersOf(
  subject: FindingSubject,
  traffic: AttributedTraffic,
  { from, to }: IndexRange,
): Writer[] {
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
  // A writer is close if it matches as many whole keys as the best one. If none matches a key, 60%
  // of the best score is enough.
  const closeThreshold = best < keyMatch ? 0.6 * best : best - (best % keyMatch);
  return writers
    .filter(({ match }) => match >= Math.min(closeThreshold, 1))
    .map((each) => Object.assign(each, { isClose: each.match >= closeThreshold }))
    .slice(-writersMax);
}

/**
 * Returns the id of the action that most likely interfered with this one: one that raced with it,
 * or missed its write and then wrote the same row. With `orWriter`, the last action that wrote what
 * this one read also qualifies.
 */
export function rivalOf(
  { id, callNs, returnNs }: PerformedAction,
  traffic: AttributedTraffic,
  orWriter: boolean,
): number | undefined {
  const ownStatements = traffic.statementsOf(id);
  // Only a row with the action's id can have lost it. Many actions share a lock or a counter.
  const withId = ownStatements.filter(
    (each) => tookEffect(each) && hasValue(valuesOf(each).sent, id),
  );
  // The statements whose rows a rival must have written.
  const exposed = orWriter || withId.length === 0 ? ownStatements : withId;
  const scored = [...traffic.actions.values()]
    .filter((other) => other.id !== id && other.callNs <= returnNs)
    .filter((other) => orWriter || other.returnNs >= callNs || other.outcome === 'info')
    .slice(-writersMax)
    .map((other) => {
      const statements = traffic.statementsOf(other.id);
      const shared = statements
        .filter((write) => tookEffect(write) && (orWriter || write.arrivedNs >= callNs))
        .findLast((write) => exposed.some((each) => overlapOf(each, write) === 2));
      const hasRaced = haveRaced(ownStatements, statements);
      const lastNs = exposed.findLast((each) => shared && overlapOf(each, shared) === 2)?.arrivedNs;
      // `shared` is the other action's last write to such a row, and `lastNs` is when this action
      // last touched that row.
      const isLater = shared !== undefined && shared.arrivedNs > lastNs!;
      const hasOverwritten =
        isLater &&
        !hasValue(valuesOf(shared).sent, id) &&
        missesOf(statements, ownStatements).length > 0;
      const score =
        2 * Number(hasRaced && shared !== undefined) +
        2 * Number(hasOverwritten) +
        Number(orWriter && shared !== undefined && !isLater);
      return { id: other.id, score, gapNs: Math.abs((shared?.arrivedNs ?? 0) - (lastNs ?? 0)) };
    });
  // The highest score wins, and on a tie the write that is closest in time.
  return scored
    .toSorted((a, b) => a.score - b.score || b.gapNs - a.gapNs)
    .findLast(({ score }) => score > 0)?.id;
}
