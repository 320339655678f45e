/**
 * The rules of `dsp explore` for background work: after a kill, all of a request's effects must
 * happen or none, and the order in which callbacks arrive must not decide the result.
 *
 * A missing effect may only be late. So it is a violation only if nothing is left from which the
 * service could supply it: `Observation.isFinished` covers what is outside the SQL databases, and
 * the rules here cover the rows.
 */
import { fields } from '../../src/core/data/fields.ts';
import { isServiceCall } from '../../src/wire/protocols/registry.ts';
import { briefOf } from '../../src/wire/brief.ts';
import { factsAt, onePerLabel } from './baseline.ts';
import { harmless } from '../intent/caveats.ts';
import { gradeShortfall } from '../intent/grades.ts';
import { effectiveCalls, effectOfCall, routeOfCall } from './effects.ts';
import {
  attemptCountCaveat,
  fallbackOf,
  isTurnedAway,
  type LackedEffect,
  onePerTitle,
  requiredFacts,
  shortfallOf,
} from './shortfall.ts';
import { essential, isCellFact, type RowFact, subtractFacts } from './facts.ts';
import { json } from './masks.ts';
import { isBookkeepingColumn } from './names.ts';
import { isDecimal } from './noise.ts';
import { isIn, pendingCaveat } from './pending-work.ts';
import { gradedRuling, type Ruling, ruling, type TrialEvidence } from './ruling.ts';
import { isSymbolOrMask } from './symbols.ts';

/**
 * Judges what a kill has left undone. Returns undefined if the request's own rows only record an
 * attempt, which the rules for any failure describe.
 *
 *     left behind                                  example                          ruling
 *     only rows that a complete run has too        an order without its shipment    lost-work
 *     a row in a state that no timer looks at      an order that stays `placed`     stuck-work
 *     something from which the work may resume     a leased job, an outbox row      unfinished-work
 */
export function judgeKill(evidence: TrialEvidence): Ruling[] | undefined {
  const { baseline, run, succeeded, when } = evidence;
  const { id } = baseline.subject.requests[0]!;
  if (essential(run.facts).length === 0 && !succeeded[0]) return findUnrecordedCall(evidence);
  const shortfall = shortfallOf(evidence);
  if (shortfall.missing.length === 0) return undefined;
  const extra = requiredFacts(baseline, subtractFacts(run.facts, baseline.alone[0]!.facts));
  const lacksOwnRows = shortfall.missing.some(({ fact }) => fact && isIn(baseline, 'own', fact));
  const counted = lacksOwnRows ? attemptCountCaveat(evidence) : undefined;
  const isUnfinished = counted !== undefined || (lacksOwnRows && extra.length > 0);
  // An older recording has not watched whether a timer repairs these.
  const isUnwatched = baseline.predatesIntents && (isUnfinished || shortfall.retry === 'completes');
  const graded = gradeShortfall(
    {
      ...shortfall,
      isCommitted: !lacksOwnRows,
      uncertainty: (missing) =>
        isUnwatched || mayResume(evidence, missing, extra) ? stillOpen : undefined,
      fallback: () => counted ?? fallbackOf(evidence),
    },
    baseline.intents,
  );
  if (graded === undefined || (graded.caveat === stillOpen && shortfall.retry === 'completes'))
    return [];
  if (graded.caveat?.kind === 'harmless' && isUnfinished) return undefined;

  const missing = shortfall.missing.filter((each) => graded.damage.missing!.includes(each));
  // The job's own row is the subject only if no other row is missing.
  const lost = missing.filter(({ fact }) => !fact || !isIn(baseline, 'queues', fact));
  const named = onePerTitle(lost.some(({ fact }) => fact) ? lost : missing);
  const opening = `${id} ${succeeded[0] ? 'succeeded' : 'stored its change'}, but`;
  if (graded.caveat === stillOpen) {
    const summary = `${opening} ${named[0]!.title} had not reached its usual state ${when}`;
    return [gradedRuling(graded, 'unfinished-work', id, summary)];
  }
  const type = extra.length > 0 ? 'stuck-work' : 'lost-work';
  return named.map((each) =>
    gradedRuling(graded, type, each.title, `${opening} ${describeLack(each)} ${when}`),
  );
}

function describeLack({ kind, title, call }: LackedEffect): string {
  if (call === undefined) return `never updates ${title}`;
  return kind === 'role' ? 'never sends its mail' : `never calls ${briefOf('http', call.text)}`;
}

const stillOpen = harmless('the service may still complete that');

/** `extra` are the facts that no undisturbed execution has. */
function mayResume(
  { baseline, run, retry, succeeded, isFinal }: TrialEvidence,
  missing: readonly LackedEffect[],
  extra: readonly RowFact[],
): boolean {
  if (!isFinal || (!succeeded[0] && isTurnedAway(retry))) return true;
  const isTransient = (fact: RowFact): boolean =>
    fact.kind === 'insert' &&
    factsAt(baseline.alone[0]!, fact).length === 0 &&
    !(run.isAbandoned && isIn(baseline, 'polled', fact));
  // A job that has ended after a retry differs in its own row, as in a count of attempts.
  const isOfEndedJob = ({ fact, unfinished }: LackedEffect): boolean =>
    fact !== undefined &&
    isIn(baseline, 'queues', fact) &&
    !(run.isAbandoned && unfinished === 'word');
  return extra.some(isTransient) || missing.every(isOfEndedJob);
}

/**
 * The request has stored nothing, so the service cannot know of a call that it has made. With an
 * idempotency key, the client's retry is safe.
 */
function findUnrecordedCall(evidence: TrialEvidence): Ruling[] {
  const { baseline, run, when } = evidence;
  const { id } = baseline.subject.requests[0]!;
  const call = [...effectiveCalls(run)]
    .filter(([route, [first]]) => !baseline.intents.is(effectOfCall(route, first!), 'optional'))
    .flatMap(([, calls]) => calls)
    .find((each) => !each.hasIdempotencyKey);
  if (call === undefined || essential(baseline.alone[0]!.facts).length === 0) return [];
  const graded = gradeShortfall(
    {
      ...shortfallOf(evidence),
      uncertainty: () =>
        hasUnusualCall(evidence, call.to) ? harmless('a later call may have undone it') : undefined,
    },
    baseline.intents,
  );
  const summary = `${call.to} accepted ${briefOf('http', call.text)} without an idempotency key, but ${id} stored nothing ${when}`;
  return graded ? [gradedRuling(graded, 'unrecorded-call', id, summary)] : [];
}

/** Whether the node has accepted a write that no undisturbed execution sends, such as a refund. */
function hasUnusualCall({ baseline, run }: TrialEvidence, node: string): boolean {
  const usual = new Set(baseline.alone[0]!.statements.map(routeOfCall));
  return run.statements
    .filter(({ protocol, to, isError }) => isServiceCall(protocol) && to === node && !isError)
    .some((call) => !call.text.startsWith('GET ') && !usual.has(routeOfCall(call)));
}

/**
 * Finds a value that depends on which callback arrived last. Only one shared row counts: a log of
 * the events may well say which of them came late.
 */
export function findOverwrittenValues(evidence: TrialEvidence): Ruling[] {
  const { baseline, run, changed, when } = evidence;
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
      return ruling('stale-callback', table, summary, pendingCaveat(evidence));
    },
  );
}
