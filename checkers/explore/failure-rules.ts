/**
 * The oracle's rules for a trial with an injected failure. The request must take effect completely
 * or not at all, and only once.
 */
import { isServiceCall } from '../../src/core/protocols/registry.ts';
import { onePerLabel, factsAt, hasSameRows, namesOf, statusesOf } from './baseline.ts';
import { contentOf, essential, type RowFact, subtractFacts } from './facts.ts';
import { isDisposable } from './names.ts';
import { type TrialEvidence, hasRedirect, type Ruling, ruling, violationIf } from './ruling.ts';

/** Classifies a trial whose rows differ from each reference that fits its reply. */
export function judgeFailure(evidence: TrialEvidence): Ruling {
  const { baseline, run, retry: again, changed, succeeded, isFinal, when } = evidence;
  const once = baseline.alone[0]!;
  const { id, line } = baseline.subject.requests[0]!;
  const response = `${id} got ${statusesOf(run)} ${when}`;
  const extra = subtractFacts(run.facts, once.facts);
  const [doubled] = namesOf(
    onePerLabel(essential(extra)).filter((fact) => isDoubled(evidence, fact)),
  );
  if (doubled !== undefined)
    return ruling('violation', 'applied-twice', doubled, `${id} took effect twice ${when}`);
  if (hasSameRows(run, once))
    return ruling('warning', 'refused-but-applied', id, `${response}, but took effect`);
  if (succeeded[0] && extra.length === 0 && essential(run.facts).length === 0) {
    // What a GET stores, or what is skipped while another service is down, may be optional.
    const mayBeFallback =
      line.startsWith('GET ') ||
      run.statements.some(({ failure, protocol }) => failure && isServiceCall(protocol));
    const grade = violationIf(isFinal && !mayBeFallback && !hasRedirect(run));
    const [lost] = namesOf(essential(changed));
    return ruling(grade, 'acknowledged-but-lost', lost!, `${response}, but its change is missing`);
  }
  if (succeeded[0]) {
    const problem =
      extra.length === 0 ? 'part of its change is missing' : 'made a different change';
    return ruling('warning', 'acknowledged-but-partial', id, `${response}, but ${problem}`);
  }
  // Half a change is harmless if a retry completes it.
  const isRetried = again?.replies[0]?.outcome === 'accepted';
  const grade = isRetried && hasSameRows(again, once) ? 'note' : 'warning';
  const retry = again && !isRetried ? `; a retry gets ${statusesOf(again)}` : '';
  return ruling(grade, 'partial', id, `${response}, and left part of its change${retry}`);
}

/** Whether the fact looks like the effect of sending the request twice. */
function isDoubled({ baseline, run }: TrialEvidence, fact: RowFact): boolean {
  const once = factsAt(baseline.alone[0]!, fact);
  const twice = baseline.serial.flatMap((each) => factsAt(each, fact));
  const found = factsAt(run, fact);
  if (once.length === 0 || isDisposable(fact.name)) return false;
  if (fact.kind === 'delete')
    return found.length > once.length && subtractFacts(found, twice).length === 0;
  if (fact.kind === 'insert') {
    // A row that records a failed attempt, or compensates for it, is not a second effect.
    const knownRows = new Set([...once, ...twice].map(contentOf));
    return found.length > once.length && found.every((row) => knownRows.has(contentOf(row)));
  }
  const delta = ({ value, before }: RowFact): number => Number(value) - Number(before);
  if (baseline.isQuantity(fact, fact.value) && delta(fact) === 2 * delta(once[0]!)) return true;
  return fact.text === twice[0]?.text && !fact.text.includes('"<new ');
}
