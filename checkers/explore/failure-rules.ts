/**
 * The rules of `dsp explore` for a trial in which one request met a failure or an intervention.
 * The request must take effect completely or not at all, and only once.
 *
 * The trial (`run`) is compared with references, the undisturbed executions in `baseline`, by their
 * facts: inserted rows, deleted rows and updated cells. `essential` drops the facts that are mere
 * bookkeeping. `ruling.ts` describes the evidence and the rulings.
 */
import type { Observation } from '../../src/core/model/explore.ts';
import { isServiceCall } from '../../src/core/protocols/registry.ts';
import { accessOf } from '../../src/core/wire/access.ts';
import { onePerLabel, factsAt, hasSameRows, namesOf, statusesOf } from './baseline.ts';
import { contentOf, essential, isCellFact, type RowFact, subtractFacts } from './facts.ts';
import { type TrialEvidence, hasRedirect, type Ruling, ruling, violationIf } from './ruling.ts';
import { hasSymbol } from './symbols.ts';
import { findOverwrittenValues, isIn, judgeKill } from './work-rules.ts';

/** Returns a ruling for each table or column that is doubled or missing, or else one warning. */
export function judgeFailure(evidence: TrialEvidence): Ruling[] {
  const { baseline, disturbance, run, retry, changed, succeeded, when } = evidence;
  // A kill may lose an outside call, which no row shows.
  const undone = disturbance.kind === 'kill' ? judgeKill(evidence) : undefined;
  if (essential(changed).length === 0) return undone ?? [];
  const once = baseline.alone[0]!;
  const { id } = baseline.subject.requests[0]!;
  const response = `${id} got ${statusesOf(run)} ${when}`;
  const extraFacts = essential(subtractFacts(run.facts, once.facts));
  const doubled = namesOf(onePerLabel(extraFacts).filter((fact) => isDoubled(evidence, fact)));
  const otherFacts = extraFacts.filter(({ name }) => !doubled.includes(name));
  const isLateDelivery = disturbance.kind === 'reorder' || disturbance.kind === 'duplicate';
  const found = [
    ...doubled.map((name) =>
      ruling('violation', 'applied-twice', name, `${id} took effect twice ${when}`),
    ),
    ...(isLateDelivery ? findOverwrittenValues(evidence) : []),
    ...(succeeded[0] && !undone ? findMissing(evidence, response, doubled, otherFacts) : []),
  ];
  if (found.length > 0 || undone) return found.length > 0 ? found : undone!;
  // A job that has been retried says so in its row, as in a count of attempts.
  const isOnlyQueue = essential(changed).every((fact) => isIn(baseline, 'queues', fact));
  if (isOnlyQueue && succeeded[0] && disturbance.kind !== 'stall')
    return [ruling('warning', 'job-differs', id, `${response}, and its job ends differently`)];
  // The whole change is stored, although the reply was not a success.
  if (hasSameRows(run, once))
    return [ruling('warning', 'refused-but-applied', id, `${response}, but took effect`)];
  if (succeeded[0])
    return [
      ruling('warning', 'acknowledged-but-partial', id, `${response}, but made a different change`),
    ];
  // The request failed and left part of its change. That is harmless if a retry completes it.
  const isRetried = retry?.replies[0]?.outcome === 'accepted';
  if (isRetried && hasSameRows(retry, once)) return [];
  const retryNote = retry && !isRetried ? `; a retry gets ${statusesOf(retry)}` : '';
  return [ruling('warning', 'partial', id, `${response}, and left part of its change${retryNote}`)];
}

/**
 * Finds what an acknowledged request has not stored. `otherFacts` are its unusual changes, apart
 * from those in the `doubled` tables and columns.
 */
function findMissing(
  evidence: TrialEvidence,
  response: string,
  doubled: readonly string[],
  otherFacts: readonly RowFact[],
): Ruling[] {
  const { baseline, disturbance, run, isFinal } = evidence;
  const { id, line, isRead = line.startsWith('GET ') } = baseline.subject.requests[0]!;
  const missing = essential(subtractFacts(baseline.alone[0]!.facts, run.facts)).filter(
    ({ name }) => !doubled.includes(name),
  );
  // Any other change may be the service's record of the failure, such as a job for a later retry.
  const isOnlyMissing = otherFacts.length === 0 || hasStoppedWriting(run);
  if (missing.length === 0 || !isOnlyMissing) return [];
  // What a read stores, or what is skipped while another service is down, may be optional.
  const mayBeFallback =
    isRead || run.statements.some(({ failure, protocol }) => failure && isServiceCall(protocol));
  // A handler is right to skip an event that is out of date.
  const mayBeSkipped = disturbance.kind === 'reorder';
  const grade = violationIf(isFinal && !mayBeFallback && !mayBeSkipped && !hasRedirect(run));
  const names = namesOf(missing);
  if (essential(run.facts).length === 0)
    return [
      ruling(grade, 'acknowledged-but-lost', names[0]!, `${response}, but its change is missing`),
    ];
  const summary = `${response}, but part of its change is missing`;
  const titles = grade === 'violation' ? names : [id];
  return titles.map((title) => ruling(grade, 'acknowledged-but-partial', title, summary));
}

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
