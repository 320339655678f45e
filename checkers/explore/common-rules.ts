/**
 * The rules of `dsp explore` that apply to both kinds of trial: a race of two requests, and a
 * request with an injected failure. Each rule compares the trial (`run`) with undisturbed runs of
 * the same requests (the references, in `baseline`). It returns a ruling for the kind of bug that
 * it recognises, or nothing. `ruling(type, title, summary, caveat)` builds one, which is a
 * violation unless it has a caveat. `ruling.ts` describes the evidence.
 */
import { coveredByPolicy, isCoveredCrash, type Observation } from '../../src/core/model/explore.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { assertionInProblem } from '../../src/core/model/assertion-text.ts';
import { briefOf } from '../../src/wire/brief.ts';
import {
  type ReferenceBaseline,
  hasSameRows,
  namesOf,
  type MaskedObservation,
  statusesOf,
} from './baseline.ts';
import { essential } from './facts.ts';
import { json } from './masks.ts';
import {
  type TrialEvidence,
  gradedRuling,
  hasRedirect,
  type Ruling,
  ruling,
  withCaveat,
} from './ruling.ts';
import { byDeclaration, type EffectCaveat, harmless, inDoubt } from '../intent/caveats.ts';
import { gradeRepetition, gradeStaleness } from '../intent/grades.ts';
import { receiptOfRepetition } from '../intent/responses.ts';
import { effectiveCalls, effectOfCall } from './effects.ts';
import { hasServerError } from './error-rules.ts';
import { pendingCaveat } from './pending-work.ts';
import { isMail } from '../../src/wire/protocols/registry.ts';

export const livenessTypes = ['crash', 'open-transaction', 'hang', 'no-recovery'];

/**
 * Finds a crash, a leaked transaction, a hang, or a service that did not recover. `unrecovered` is
 * the last undisturbed attempt after the trial, if the request never worked again.
 */
export function findOutage(
  { baseline, run, retry, when }: TrialEvidence,
  unrecovered?: Observation,
): Ruling | undefined {
  const { id, requests } = baseline.subject;
  const crash = run.crash ?? retry?.crash;
  if (crash !== undefined) {
    const caveat = isCoveredCrash(crash)
      ? byDeclaration('its restart policy covers this')
      : undefined;
    // The title is the subject and not the message, so that one missing `catch` is one finding
    // although each kind of failure gives another message.
    const exit = shortened(crash.replace(coveredByPolicy, ''), 200);
    return ruling('crash', id, `a node crashed ${when}: ${exit}`, caveat);
  }
  if (run.openTransaction && !baseline.expected.some((each) => each.openTransaction))
    return ruling('open-transaction', id, `${id} left a transaction open ${when}`);
  const hung = requests.find((_, actor) => run.replies[actor]?.outcome === 'timeout');
  if (hung) return ruling('hang', hung.id, `${hung.id} never responded ${when}`);
  if (unrecovered === undefined) return undefined;
  const status = statusesOf(unrecovered);
  const symptom =
    status === statusesOf(baseline.alone[0]!) ? 'has another effect' : `gets ${status}`;
  return ruling('no-recovery', id, `${id} did not recover ${when}: each later request ${symptom}`);
}

/**
 * Reports the user's checks that fail: `once` (an action takes effect only once), invariants and
 * the assertions of actions. A failed `once` or invariant gets the caveat `pending`, which
 * is present if background work may still repair it.
 */
export function findBrokenChecks(
  { subject, leftOut }: ReferenceBaseline,
  run: MaskedObservation,
  when: string,
  pending: EffectCaveat | undefined,
): Ruling[] {
  const checks = Object.entries(run.broken)
    .filter(([name]) => !leftOut.checks.includes(name))
    .map(([name, problem]) =>
      ruling(
        'broken-check',
        name,
        `${checkInWords(name)} fails ${when}: ${assertionInProblem(problem) ?? `it ${problem}`}`,
        pending,
      ),
    );
  const assertions = subject.requests.flatMap(({ id }, actor) => {
    const reply = run.replies[actor];
    // An error is a correct response to a failure, whatever the action expects.
    if (reply?.assertion === undefined || reply.outcome === 'failed') return [];
    return [ruling('assertion', id, `an assertion of ${id} fails ${when}: ${reply.assertion}`)];
  });
  return [...checks, ...assertions];
}

/** `once.pay fails` would read as a failure of the action. */
const checkInWords = (name: string): string =>
  name.startsWith('once.') ? `the check ${name}` : name;

/** For a trial that differs from its references only in bookkeeping data. */
export function findIncidentalChange({ changed, when }: TrialEvidence): Ruling | undefined {
  const [name] = namesOf(changed);
  if (name === undefined || essential(changed).length > 0) return undefined;
  const summary = `${name} ends differently ${when}; only a warning, because its name marks it as a framework's bookkeeping`;
  return ruling('incidental-change', name, summary);
}

/**
 * Finds a read-only action whose result is wrong although the rows match a reference. If the result
 * is that of an earlier state, a cache is probably stale.
 */
export function findWrongReads(evidence: TrialEvidence): Ruling[] {
  const { baseline, disturbance, run, allowed, succeeded, when } = evidence;
  if (Object.keys(run.reads).length === 0) return [];
  const withSameRows = allowed.filter((each) => hasSameRows(run, each));
  return Object.keys(run.reads).flatMap((name) => {
    const hasSameResult = ({ reads }: MaskedObservation): boolean =>
      json(reads[name]) === json(run.reads[name]);
    if (
      withSameRows.length === 0 ||
      withSameRows.some(hasSameResult) ||
      baseline.leftOut.reads.includes(name)
    )
      return [];
    if (![baseline.nothing, ...baseline.alone].some(hasSameResult)) {
      const caveat = hasServerError(run, name)
        ? harmless('an error is no wrong data')
        : (pendingCaveat(evidence) ?? inDoubt('it may show data that dsp does not compare'));
      const summary = `${name} returns what no serial run gives ${when}`;
      return [ruling('wrong-read', name, summary, caveat)];
    }
    // The read shows an earlier state. That is a violation only if the change was certainly made. A
    // redirect without changed rows may be a form that was rejected.
    const isPromised = !succeeded.includes(false) && (run.facts.length > 0 || !hasRedirect(run));
    const isWithoutFault = disturbance.kind === 'race';
    const graded = gradeStaleness({ expiry: run.cacheExpiry, isWithoutFault }, baseline.intents);
    if (graded === undefined) return [];
    const summary = `${name} misses a change of ${baseline.subject.id} ${when}`;
    const found = gradedRuling(graded, 'stale-read', name, summary);
    const caveat = isPromised ? pendingCaveat(evidence) : harmless('no success was reported');
    return [withCaveat(found, caveat)];
  });
}

/**
 * Finds an HTTP call to another role that took effect more often than in any reference.
 */
export function findRepeatedCalls(evidence: TrialEvidence): Ruling[] {
  const { baseline, disturbance, run, succeeded, when } = evidence;
  const isRedelivery = disturbance.kind === 'stall' || disturbance.kind === 'duplicate';
  // A handler may ask the sender of each callback to verify it.
  const senders = new Set(run.statements.filter((each) => each.isCallback).map(({ from }) => from));
  const referenceCalls = baseline.expected.map(effectiveCalls);
  return [...effectiveCalls(run)].flatMap(([route, calls]) => {
    const countMax = Math.max(1, ...referenceCalls.map((each) => each.get(route)?.length ?? 0));
    if (calls.length <= countMax) return [];
    const { to, text, protocol } = calls[0]!;
    const repeated = isMail(protocol)
      ? 'a mail twice'
      : `${briefOf('http', text)} twice without the same idempotency key`;
    const summary = `${to} accepted ${repeated} ${when}`;
    const results = calls.map(({ result = '' }) => result);
    const isComparable = !baseline.predatesIntents && !isMail(protocol);
    const receipt = isComparable ? receiptOfRepetition(results, countMax) : undefined;
    // The loser of a race may repeat a harmless call when it tries again.
    const isDoubledByRace =
      disturbance.kind === 'race' && (receipt === 'acted' || isMail(protocol));
    const repetition = {
      effect: effectOfCall(route, calls[0]!),
      isAcknowledged: !succeeded.includes(false),
      isWithoutFault: isRedelivery || isDoubledByRace,
      receipt,
      uncertainty: senders.has(to) ? harmless('the call may only verify a callback') : undefined,
    };
    const graded = gradeRepetition(repetition, baseline.intents);
    return graded ? [gradedRuling(graded, 'repeated-call', route, summary)] : [];
  });
}
