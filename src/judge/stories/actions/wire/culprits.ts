/** The actions behind a finding, judged by who wrote the rows that it is about. */
import type { PerformedAction } from '../../../../core/history/performed-actions.ts';
import { missesOf, overlapOf, raceOf } from './conflicts.ts';
import { weightOf } from './relevance.ts';
import { isInDoubt, type Statement, tookEffect } from './statement.ts';
import { isOnTables, matchOf, type Subject } from './subject.ts';
import type { Traffic } from './traffic.ts';

export interface Culprits {
  /** One, or two that raced or wrote last. */
  readonly actions: readonly PerformedAction[];
  readonly subject: Subject;
  /** The strength of the evidence; 0 if they only wrote to the invariant's tables. */
  readonly score: number;
  readonly hasRaced: boolean;
}

interface Writer {
  readonly action: PerformedAction;
  readonly statements: readonly Statement[];
  readonly match: number;
}

/** Comparing all pairs on a hot row would take quadratic time. */
const [writersMax, partnersMax] = [300, 8];

/** Among the actions that began before the history's entry `beforeIndex`. */
export function culpritsOf(subject: Subject, traffic: Traffic, beforeIndex: number): Culprits[] {
  const writers = writersOf(subject, traffic, beforeIndex);
  if (writers.length === 0) return [];
  const culprits = (some: readonly Writer[], bonus: number, hasRaced = false): Culprits => ({
    actions: some.map(({ action }) => action),
    subject,
    hasRaced,
    score: Math.min(3, ...some.map(({ match }) => match)) * (1 + bonus),
  });
  const races = writers.flatMap((one, at) =>
    writers.slice(at + 1, at + 1 + partnersMax).flatMap((other) => {
      if (one.action.outcome !== 'info' && other.action.callNs > one.action.returnNs) return [];
      const misses = raceOf(one.statements, other.statements);
      if (misses.length === 0) return [];
      const pair = [one, other];
      const weight = misses.reduce(
        (most, miss) => Math.max(most, weightOf(miss, misses, subject)),
        0,
      );
      const succeeded = pair.filter(({ action }) => action.outcome === 'ok').length;
      return { pair, score: weight + 4 * succeeded, match: one.match + other.match };
    }),
  );
  // Of equal races the last is shown, since a limit is only passed at the end.
  const race = races.toSorted((a, b) => a.score + a.match - b.score - b.match).at(-1);
  // The fewer actions wrote a row, the more certain it is that these broke it.
  if (race !== undefined) return [culprits(race.pair, race.score + 1 / writers.length, true)];
  const cutOff =
    writers.findLast(({ statements }) => statements.some(isInDoubt)) ??
    writers.findLast(({ action }) => action.outcome === 'info');
  return [cutOff ? culprits([cutOff], 1 / writers.length) : culprits(writers.slice(-2), 0)];
}

function writersOf(subject: Subject, traffic: Traffic, beforeIndex: number): Writer[] {
  // Nobody writes to a view.
  const hasTables = traffic.all.some((each) => tookEffect(each) && isOnTables(each, subject));
  const writers = [...traffic.actions.values()].flatMap((action) => {
    const statements = traffic.statementsOf(action.id);
    const related = statements.filter((each) => !hasTables || isOnTables(each, subject));
    const writes = related.filter(tookEffect);
    if (writes.length === 0 || action.index > beforeIndex) return [];
    // A row may be found by its name, and then updated by its primary key.
    const lookups = related.filter((each) => writes.some((write) => overlapOf(each, write) === 2));
    const match = Math.max(matchOf(writes, subject), matchOf(lookups, subject) / 2);
    return hasTables || match > 0 ? { action, statements, match } : [];
  });
  const best = writers.reduce((most, { match }) => Math.max(most, match), 0);
  return writers.filter(({ match }) => match === best || match > best / 2).slice(-writersMax);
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
  const scored = [...traffic.actions.values()]
    .filter((other) => other.id !== id && other.callNs <= returnNs)
    .filter((other) => orWriter || other.returnNs >= callNs || other.outcome === 'info')
    .slice(-writersMax)
    .map((other) => {
      const statements = traffic.statementsOf(other.id);
      const shared = statements
        .filter((write) => tookEffect(write) && (orWriter || write.arrivedNs >= callNs))
        .findLast((write) => own.some((each) => overlapOf(each, write) === 2));
      const hasRaced = raceOf(own, statements).length > 0;
      const lastNs = own.findLast((each) => shared && overlapOf(each, shared) === 2)?.arrivedNs;
      const isLater = shared !== undefined && shared.arrivedNs > lastNs!;
      const hasOverwritten = isLater && missesOf(statements, own).length > 0;
      const score =
        2 * Number(hasRaced && shared !== undefined) +
        2 * Number(hasOverwritten) +
        Number(orWriter && shared !== undefined && !isLater);
      return { id: other.id, score };
    });
  return scored.toSorted((a, b) => a.score - b.score).findLast(({ score }) => score > 0)?.id;
}
