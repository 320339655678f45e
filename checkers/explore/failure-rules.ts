/**
 * The rules of `dsp explore` for a trial in which one statement of a request was made to fail. The
 * request must take effect completely or not at all, and only once.
 *
 * The trial (`run`) is compared with references, the undisturbed executions in `baseline`, by their
 * facts: inserted rows, deleted rows and updated cells. `essential` drops the facts that are mere
 * bookkeeping. `ruling.ts` describes the evidence and the rulings.
 */
import { isServiceCall } from '../../src/core/protocols/registry.ts';
import { onePerLabel, factsAt, hasSameRows, namesOf, statusesOf } from './baseline.ts';
import { contentOf, essential, type RowFact, subtractFacts } from './facts.ts';
import { isDisposable } from './names.ts';
import { type TrialEvidence, hasRedirect, type Ruling, ruling, violationIf } from './ruling.ts';

/** Classifies a trial whose rows differ from each reference that fits its reply. */
export function judgeFailure(evidence: TrialEvidence): Ruling {
  const { baseline, run, retry, changed, succeeded, isFinal, when } = evidence;
  const once = baseline.alone[0]!;
  const { id, line } = baseline.subject.requests[0]!;
  const response = `${id} got ${statusesOf(run)} ${when}`;
  const extraFacts = subtractFacts(run.facts, once.facts);
  const [doubledName] = namesOf(
    onePerLabel(essential(extraFacts)).filter((fact) => isDoubled(evidence, fact)),
  );
  if (doubledName !== undefined)
    return ruling('violation', 'applied-twice', doubledName, `${id} took effect twice ${when}`);
  // The whole change is stored, although the reply was not a success.
  if (hasSameRows(run, once))
    return ruling('warning', 'refused-but-applied', id, `${response}, but took effect`);
  // The reply was a success, but nothing essential is stored.
  if (succeeded[0] && extraFacts.length === 0 && essential(run.facts).length === 0) {
    // What a GET stores, or what is skipped while another service is down, may be optional.
    const mayBeFallback =
      line.startsWith('GET ') ||
      run.statements.some(({ failure, protocol }) => failure && isServiceCall(protocol));
    const grade = violationIf(isFinal && !mayBeFallback && !hasRedirect(run));
    const [lost] = namesOf(essential(changed));
    return ruling(grade, 'acknowledged-but-lost', lost!, `${response}, but its change is missing`);
  }
  // The reply was a success, but the change is incomplete or different.
  if (succeeded[0]) {
    const problem =
      extraFacts.length === 0 ? 'part of its change is missing' : 'made a different change';
    return ruling('warning', 'acknowledged-but-partial', id, `${response}, but ${problem}`);
  }
  // The request failed and left part of its change. That is harmless if a retry completes it.
  const isRetried = retry?.replies[0]?.outcome === 'accepted';
  const grade = isRetried && hasSameRows(retry, once) ? 'note' : 'warning';
  const retryNote = retry && !isRetried ? `; a retry gets ${statusesOf(retry)}` : '';
  return ruling(grade, 'partial', id, `${response}, and left part of its change${retryNote}`);
}

/** Whether the fact looks like the effect of sending the request twice. */
function isDoubled({ baseline, run }: TrialEvidence, fact: RowFact): boolean {
  const once = factsAt(baseline.alone[0]!, fact);
  const twice = baseline.serial.flatMap((each) => factsAt(each, fact));
  const found = factsAt(run, fact);
  // A disposable row, such as an unused token, does no harm if it exists twice.
  if (once.length === 0 || isDisposable(fact.name)) return false;
  if (fact.kind === 'delete')
    return found.length > once.length && subtractFacts(found, twice).length === 0;
  if (fact.kind === 'insert') {
    // A row that records a failed attempt, or compensates for it, is not a second effect.
    const knownRows = new Set([...once, ...twice].map(contentOf));
    return found.length > once.length && found.every((row) => knownRows.has(contentOf(row)));
  }
  // An update is doubled if a quantity moved twice as far, or if the cell ends as after two
  // requests. Ids of new rows (`<new orders>`) prove nothing, because they are only symbols.
  const delta = ({ value, before }: RowFact): number => Number(value) - Number(before);
  if (baseline.isQuantity(fact, fact.value) && delta(fact) === 2 * delta(once[0]!)) return true;
  return fact.text === twice[0]?.text && !fact.text.includes('"<new ');
}
