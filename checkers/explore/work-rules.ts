/**
 * The rules of `dsp explore` for background work: after a kill, all of a request's effects must
 * happen or none, and the order in which callbacks arrive must not decide the result.
 *
 * A missing effect may only be late. So it is a violation only if nothing is left from which the
 * service could supply it: `Observation.isFinished` covers what is outside the SQL databases, and
 * the rules here cover the rows.
 */
import { fields } from '../../src/core/data/fields.ts';
import type { Statement, TableRoles } from '../../src/core/model/explore.ts';
import { briefOf } from '../../src/core/wire/brief.ts';
import {
  factsAt,
  hasSameRows,
  type MaskedObservation,
  namesOf,
  onePerLabel,
  type ReferenceBaseline,
} from './baseline.ts';
import { effectiveCalls } from './common-rules.ts';
import { essential, isCellFact, type RowFact, subtractFacts } from './facts.ts';
import { json } from './masks.ts';
import { bareName, isBookkeepingColumn } from './names.ts';
import { isDecimal } from './noise.ts';
import { hasRedirect, type Ruling, ruling, type TrialEvidence, violationIf } from './ruling.ts';
import { isSymbolOrMask } from './symbols.ts';

export const isIn = (
  { references }: ReferenceBaseline,
  part: keyof TableRoles,
  { table }: Pick<RowFact, 'table'>,
): boolean => references.tableRoles?.[part].includes(bareName(table)) === true;

/** Whether a poll may still find work: its tables hold something that no reference ends with. */
export function hasUnfinishedRows(baseline: ReferenceBaseline, run: MaskedObservation): boolean {
  const polled = essential(run.facts).filter((fact) => isIn(baseline, 'polled', fact));
  return baseline.expected.every(({ facts }) => subtractFacts(polled, facts).length > 0);
}

/** Whether a timer looks at the stored rows. It may repair them once they are old enough. */
export const isReadByTimer = (baseline: ReferenceBaseline, { facts }: MaskedObservation): boolean =>
  essential(facts).some((fact) => isIn(baseline, 'watched', fact));

/** The outside calls that each undisturbed execution makes, and that none of `runs` has made. */
function missingCalls(
  { references }: ReferenceBaseline,
  runs: readonly Pick<MaskedObservation, 'statements'>[],
): Map<string, Statement[]> {
  const [first, ...others] = references.alone[0]!.map(effectiveCalls);
  const made = runs.map(effectiveCalls);
  const isMissing = (route: string): boolean =>
    others.every((calls) => calls.has(route)) && !made.some((calls) => calls.has(route));
  return new Map([...first!].filter(([route]) => isMissing(route)));
}

/**
 * Judges what a kill has left undone. Returns undefined if the request's own rows only record an
 * attempt, which the rules for any failure describe.
 *
 *     left behind                                  example                          ruling
 *     only rows that a complete run has too        an order without its shipment    lost-work
 *     a row in a state that no timer looks at      an order that stays `placed`     stuck-work
 *     something from which the work may resume     a claimed job, an outbox row     a warning
 */
export function judgeKill(evidence: TrialEvidence): Ruling[] | undefined {
  const { baseline, run, retry, succeeded, isFinal, when } = evidence;
  const once = baseline.alone[0]!;
  const { id, isRead } = baseline.subject.requests[0]!;
  const isStored = essential(run.facts).length > 0;
  if (!isStored && !succeeded[0]) return findUnrecordedCall(evidence);
  const missing = essential(subtractFacts(once.facts, run.facts));
  const calls = missingCalls(baseline, [run]);
  const lacksOwnRows = missing.some((fact) => isIn(baseline, 'own', fact));
  const extra = essential(subtractFacts(run.facts, once.facts));
  // A row such as a pending payment says that the request has not finished.
  // So does a count that has only gone up by one, as a fencing token does.
  const isOnlyAttempt = extra.length > 0 || essential(run.facts).every(isIncrement);
  if (lacksOwnRows && isOnlyAttempt) return undefined;
  if (missing.length === 0 && calls.size === 0) return undefined;
  // A client that got no response tries again, which may complete the work.
  const isRetried = !succeeded[0] && retry !== undefined;
  if (isRetried && hasSameRows(retry, once) && missingCalls(baseline, [run, retry]).size === 0)
    return [];

  // A job that has ended after a retry differs in its own row, as in a count of attempts.
  const lost = missing.filter((fact) => !isIn(baseline, 'queues', fact));
  const outcome = succeeded[0] ? 'succeeded' : 'stored its change';
  const names = [...namesOf(lost.length > 0 ? lost : missing), ...calls.keys()];
  const isTransient = (fact: RowFact): boolean => factsAt(once, fact).length === 0;
  // Without its session, the retry shows nothing.
  const isLoggedOut = isRetried && /^40[13]/.test(retry.replies[0]?.status ?? '');
  const mayResume = !isFinal || extra.some((fact) => fact.kind === 'insert' && isTransient(fact));
  if (mayResume || isLoggedOut || (lost.length === 0 && calls.size === 0)) {
    const summary = `${id} ${outcome}, but ${names[0]} had not reached its usual state ${when}; the service may still complete that`;
    return [ruling('warning', 'unfinished-work', id, summary)];
  }
  const grade = violationIf(!isRead && !hasRedirect(run));
  const type = extra.length > 0 ? 'stuck-work' : 'lost-work';
  const describe = (name: string): string => {
    const call = calls.get(name)?.[0];
    return call ? `never calls ${briefOf('http', call.text)}` : `never updates ${name}`;
  };
  return names.map((name) =>
    ruling(grade, type, name, `${id} ${outcome}, but ${describe(name)} ${when}`),
  );
}

const isIncrement = (fact: RowFact): boolean =>
  isCellFact(fact) && Number(fact.value) - Number(fact.before) === 1;

/** No transaction can include an outside call. With an idempotency key, a retry is safe. */
function findUnrecordedCall({ baseline, run, when }: TrialEvidence): Ruling[] {
  const { id } = baseline.subject.requests[0]!;
  const call = [...effectiveCalls(run).values()].flat().find((each) => !each.hasIdempotencyKey);
  if (call === undefined || essential(baseline.alone[0]!.facts).length === 0) return [];
  const summary = `${call.to} accepted ${briefOf('http', call.text)} without an idempotency key, but ${id} stored nothing ${when}`;
  return [ruling('warning', 'unrecorded-call', id, summary)];
}

/**
 * Finds a value that depends on which callback arrived last. Only one shared row counts: a log of
 * the events may well say which of them came late.
 */
export function findOverwrittenValues({ baseline, run, changed, isFinal, when }: TrialEvidence) {
  const once = baseline.alone[0]!;
  const callbacks = baseline.references.alone[0]![0]!.statements.filter((each) => each.isCallback);
  const bodies = callbacks.map(({ parameters }) => parameters.join());
  if (callbacks.length < 2) return [];
  const isOverwritten = (found: unknown, usual: unknown): boolean => {
    if (json(found) === json(usual) || found === null || isSymbolOrMask(found)) return false;
    if (!isDecimal(found)) return true;
    // Any other number may count the events that were applied.
    const [old, newest] = [found, usual].map((value) => new RegExp(`\\b${Number(value)}\\b`));
    return bodies.slice(0, -1).some((body) => old!.test(body)) && newest!.test(bodies.at(-1)!);
  };
  const namesIn = (fact: RowFact): string[] => {
    const [found, usual] = [run, once].map((each) => factsAt(each, fact));
    if (found!.length !== 1 || usual!.length !== 1 || isIn(baseline, 'queues', fact)) return [];
    const [value, usualValue] = [found![0]!.value, usual![0]!.value];
    if (isCellFact(fact)) return isOverwritten(value, usualValue) ? [fact.name] : [];
    return Object.entries(fact.kind === 'insert' ? fields(value) : {})
      .filter(([column]) => !isBookkeepingColumn(column))
      .filter(([column, cell]) => isOverwritten(cell, fields(usualValue)[column]))
      .map(([column]) => `${fact.table}.${column}`);
  };
  const names = onePerLabel(essential(changed)).flatMap(namesIn);
  return [...Map.groupBy(names, (name) => name.slice(0, name.lastIndexOf('.')))].map(
    ([table, columns]): Ruling => {
      const summary = `an older event wins in ${columns.join(' and ')} ${when}`;
      return ruling(violationIf(isFinal), 'stale-callback', table, summary);
    },
  );
}
