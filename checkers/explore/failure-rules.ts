/**
 * The rules of `dsp explore` for a trial in which one request met a failure or an intervention.
 * The request must take effect completely or not at all, and only once.
 *
 * The trial (`run`) is compared with references, the undisturbed executions in `baseline`, by their
 * facts: inserted rows, deleted rows and updated cells. `essential` drops the facts that are mere
 * bookkeeping. `ruling.ts` describes the evidence and the rulings.
 */
import type { Observation, Statement } from '../../src/core/model/explore.ts';
import { isServiceCall } from '../../src/wire/protocols/registry.ts';
import { accessOf } from '../../src/wire/access.ts';
import { type EffectCaveat, harmless, inDoubt } from '../intent/caveats.ts';
import { isOutsideEffect } from '../intent/damage.ts';
import { gradeRepetition, gradeShortfall } from '../intent/grades.ts';
import { onePerLabel, factsAt, hasSameRows, namesOf } from './baseline.ts';
import { effectOfCall, effectOfFact, routeOfCall } from './effects.ts';
import { contentOf, essential, isCellFact, type RowFact, subtractFacts } from './facts.ts';
import { judgeError } from './leftover-rules.ts';
import { hasQueuedRetry, isIn, isReadByTimer } from './pending-work.ts';
import {
  describeResponse,
  type TrialEvidence,
  gradedRuling,
  type Ruling,
  ruling,
} from './ruling.ts';
import {
  fallbackOf,
  type LackedEffect,
  onePerTitle,
  requiredFacts,
  shortfallOf,
} from './shortfall.ts';
import { hasSymbol } from './symbols.ts';
import { findOverwrittenValues, judgeKill } from './work-rules.ts';

/** Returns a ruling for each table or column that is doubled or missing, or else at most one. */
export function judgeFailure(evidence: TrialEvidence): Ruling[] {
  const { baseline, disturbance, run, changed, succeeded } = evidence;
  const undone = disturbance.kind === 'kill' ? judgeKill(evidence) : undefined;
  const isUsual = essential(changed).length === 0;
  const extraFacts = isUsual ? [] : essential(subtractFacts(run.facts, baseline.alone[0]!.facts));
  const doubledFacts = onePerLabel(extraFacts).filter((fact) => isDoubled(evidence, fact));
  const doubled = namesOf(doubledFacts);
  const otherFacts = requiredFacts(baseline, extraFacts).filter(
    ({ name }) => !doubled.includes(name),
  );
  const isLateDelivery = disturbance.kind === 'reorder' || disturbance.kind === 'duplicate';
  const found = [
    ...findDoubled(evidence, doubledFacts),
    ...findUndoneCalls(evidence),
    ...(isLateDelivery ? findOverwrittenValues(evidence) : []),
  ];
  // A doubled cell also lacks its usual value.
  const missing = undone
    ? undone.filter(
        ({ grade, title }) =>
          !doubled.includes(title) && (grade !== 'warning' || found.length === 0),
      )
    : findMissing(evidence, doubled, otherFacts);
  if (found.length > 0 || missing !== undefined) return [...found, ...(missing ?? [])];
  const unexplained = requiredFacts(baseline, changed).filter(
    ({ name }) => !doubled.includes(name),
  );
  if (isUsual || (succeeded[0] && unexplained.length === 0)) return [];
  return succeeded[0] ? [judgeOtherSuccess(evidence)] : judgeError(evidence);
}

function findDoubled(evidence: TrialEvidence, facts: readonly RowFact[]): Ruling[] {
  const {
    baseline: { intents, subject },
    disturbance,
    succeeded,
    when,
  } = evidence;
  const isWithoutFault = disturbance.kind === 'stall' && !disturbance.redelivers;
  const summary = `${subject.requests[0]!.id} took effect twice ${when}`;
  return namesOf(facts).flatMap((name) => {
    const effect = effectOfFact(facts.find((fact) => fact.name === name)!);
    const repetition = {
      effect,
      isAcknowledged: succeeded[0]!,
      isWithoutFault,
    };
    const graded = gradeRepetition(repetition, intents);
    return graded ? [gradedRuling(graded, 'applied-twice', name, summary)] : [];
  });
}

/**
 * Finds a cleanup that has deleted an outside object, although the rows that refer to it are
 * complete. The service has then taken a lost reply for a failure.
 */
function findUndoneCalls(evidence: TrialEvidence): Ruling[] {
  const { baseline, run, isFinal } = evidence;
  const once = baseline.alone[0]!;
  if (essential(once.facts).length === 0 || !hasSameRows(run, once)) return [];
  if (baseline.predatesIntents || undoneCallsIn(once).length > 0) return [];
  return undoneCallsIn(run).flatMap((call) => {
    const route = routeOfCall(call);
    const graded = gradeShortfall(
      {
        ...shortfallOf(evidence),
        missing: [effectOfCall(route, call)],
        // A retry may store a second object, but the first rows still lack theirs.
        retry: undefined,
        isResent: false,
        uncertainty: () => (isFinal ? undefined : harmless('background work may still restore it')),
      },
      baseline.intents,
    );
    const summary = `${describeResponse(evidence)}, and deleted the object of ${route} but kept its rows`;
    return graded ? [gradedRuling(graded, 'undone-call', route, summary)] : [];
  });
}

/** The PUT calls whose target was last deleted. */
function undoneCallsIn({ statements }: Observation): Statement[] {
  const calls = statements.filter(
    ({ protocol, text, isError }) =>
      isServiceCall(protocol) && !isError && /^(PUT|DELETE) /.test(text),
  );
  const byTarget = Map.groupBy(calls, ({ to, text }) => `${to} ${text.split(/[ ?]/, 2)[1]}`);
  return [...byTarget.values()]
    .filter((all) => all[0]!.text.startsWith('PUT') && all.at(-1)!.text.startsWith('DELETE'))
    .map(([first]) => first!);
}

/** The request succeeded with rows that are neither missing nor doubled. */
function judgeOtherSuccess(evidence: TrialEvidence): Ruling {
  const { baseline, disturbance, changed } = evidence;
  const { id } = baseline.subject.requests[0]!;
  const response = describeResponse(evidence);
  // A job that has been retried says so in its row, as in a count of attempts.
  const isOnlyQueue = essential(changed).every((fact) => isIn(baseline, 'queues', fact));
  if (isOnlyQueue && disturbance.kind !== 'stall')
    return ruling('job-differs', id, `${response}, and its job ends differently`);
  const caveat = harmless('that may be its record of what went wrong');
  return ruling('acknowledged-but-partial', id, `${response}, but made a different change`, caveat);
}

/**
 * Finds what an acknowledged request has not done. `otherFacts` are its unusual changes, apart from
 * those in the `doubled` tables and columns. Undefined if missing effects do not explain the trial.
 */
function findMissing(
  evidence: TrialEvidence,
  doubled: readonly string[],
  otherFacts: readonly RowFact[],
): Ruling[] | undefined {
  const { baseline, disturbance, run, succeeded, isFinal } = evidence;
  if (!succeeded[0]) return undefined;
  const shortfall = shortfallOf(evidence);
  // A handler is right to skip an event that is out of date.
  const mayBeSkipped = disturbance.kind === 'reorder';
  const all = shortfall.missing.filter(({ title, call }) =>
    call ? !mayBeSkipped : !doubled.includes(title),
  );
  if (all.length === 0) return undefined;
  const lacksCall = all.some(isOutsideEffect);
  const fallback = (): EffectCaveat | undefined =>
    lacksCall && otherFacts.length > 0
      ? inDoubt('its rows may record the failure, but dsp saw no job look for them')
      : fallbackOf(evidence);
  const uncertainty = (): EffectCaveat | undefined => {
    if (mayBeSkipped) return harmless('the event may be out of date');
    const sought = all.find(
      ({ name, unfinished }) => unfinished && baseline.references.sought?.includes(name),
    );
    if (sought) return harmless(`a poll of ${sought.name} may still find it`);
    const mayBeRetried = lacksCall && (hasQueuedRetry(evidence) || isReadByTimer(baseline, run));
    return isFinal && !mayBeRetried ? undefined : harmless('background work may still supply it');
  };
  const graded = gradeShortfall(
    { ...shortfall, missing: all, uncertainty, fallback },
    baseline.intents,
  );
  if (graded === undefined) return [];
  // Any other change may be the service's record of the failure, such as a job for a later retry.
  const isRecorded = graded.damage.missing!.some(isOutsideEffect)
    ? statesFailure(otherFacts, all)
    : otherFacts.length > 0 && !hasStoppedWriting(run);
  if (isRecorded) return undefined;

  const response = describeResponse(evidence);
  const [first] = onePerTitle(all);
  if (first!.fact && essential(run.facts).length === 0)
    return [
      gradedRuling(
        graded,
        'acknowledged-but-lost',
        first!.title,
        `${response}, but its change is missing`,
      ),
    ];
  const missing = onePerTitle(all.filter((each) => graded.damage.missing!.includes(each)));
  const rows = missing.filter(({ fact }) => fact);
  const lack =
    rows.length > 0 ? 'part of its change is missing' : `nothing reached ${missing[0]!.name}`;
  const titles =
    graded.caveat === undefined
      ? (rows.length > 0 ? rows : missing).map(({ title }) => title)
      : [baseline.subject.requests[0]!.id];
  return titles.map((title) =>
    gradedRuling(graded, 'acknowledged-but-partial', title, `${response}, but ${lack}`),
  );
}

/**
 * Whether the unusual facts say that a call has failed: with a row of their own, or a state such as
 * `unpaid`. A paid order whose `charge_id` is merely empty does not.
 */
const statesFailure = (unusual: readonly RowFact[], missing: readonly LackedEffect[]): boolean =>
  missing.some(({ unfinished }) => unfinished === 'word') ||
  unusual.some(({ label }) => missing.every(({ fact }) => fact?.label !== label));

/** Whether a write was failed, and none followed. The rows then show half of the change. */
function hasStoppedWriting({ statements }: Observation): boolean {
  const last = statements.findLast(
    ({ protocol, text }) => accessOf(protocol, text).kind === 'write',
  );
  return last?.failure === 'cut' || last?.failure === 'error';
}

/** Whether the fact looks like the effect of sending the request twice. */
function isDoubled({ baseline, disturbance, run }: TrialEvidence, fact: RowFact): boolean {
  const once = factsAt(baseline.alone[0]!, fact);
  const twice = baseline.serial.flatMap((each) => factsAt(each, fact));
  const found = factsAt(run, fact);
  if (once.length === 0) return false;
  // A queue may get a job twice, and count its attempts. Only the job's effects must happen once.
  const isCount = Number(once[0]!.value) - Number(once[0]!.before) === 1;
  const isRetryCount = isCount && disturbance.kind !== 'stall';
  if (isIn(baseline, 'queues', fact) && (fact.kind === 'insert' || isRetryCount)) return false;
  if (fact.kind === 'insert') {
    // A row that records a failed attempt, or compensates for it, is not a second effect.
    const knownRows = new Set([...once, ...twice].map(contentOf));
    return found.length > once.length && found.every((row) => knownRows.has(contentOf(row)));
  }
  if (!isCellFact(fact))
    return found.length > once.length && subtractFacts(found, twice).length === 0;
  // An update is doubled if a quantity moved twice as far, or if the cell ends as after two
  // requests. Ids of new rows (`<new orders>`) prove nothing, because they are only symbols.
  const delta = ({ value, before }: RowFact): number => Number(value) - Number(before);
  if (baseline.isQuantity(fact, fact.value) && delta(fact) === 2 * delta(once[0]!)) return true;
  return fact.text === twice[0]?.text && !hasSymbol(fact.text);
}
