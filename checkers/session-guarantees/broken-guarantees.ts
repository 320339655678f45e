/**
 * Finds violated guarantees: each one that is violated alone, or, if each alone holds, the smallest
 * sets that are violated together.
 */
import { asSentence } from '../../src/core/text/sentences.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation, withStory } from '../claims/findings.ts';
import type { Meter } from '../meter.ts';
import { findPrecedenceCycle } from '../claims/cycles.ts';
import type { Guarantee } from './guarantees.ts';
import type { Precedence } from './precedences.ts';

/**
 * Returns a finding for each violated set of promised guarantees, smallest sets first and without
 * supersets. A precedence says that one version is older than another, and `by` names the guarantee
 * that implies it. A set is violated if its precedences, with those that hold anyway, form a cycle.
 */
export function brokenGuarantees(
  precedences: readonly Precedence[],
  promised: readonly Guarantee[],
  meter: Meter,
): Finding[] {
  const cycleUnder = (kept: readonly Guarantee[]) =>
    findPrecedenceCycle(
      precedences.filter(({ by }) => by === undefined || kept.includes(by)),
      meter,
    );
  if (cycleUnder(promised) === undefined) return [];
  const broken: (readonly Guarantee[])[] = [];
  const findings: Finding[] = [];
  for (const kept of subsetsOf(promised)) {
    if (broken.some((smaller) => smaller.every((each) => kept.includes(each)))) continue;
    const cycle = cycleUnder(kept);
    if (cycle === undefined) continue;
    broken.push(kept);
    findings.push(findingOf(kept, cycle));
  }
  return findings;
}

/**
 * Returns all subsets, smallest first. The bits of `choice` select the members. The empty set is
 * included, because compare-and-sets alone may contradict each other.
 */
const subsetsOf = <T>(all: readonly T[]): (readonly T[])[] =>
  Array.from({ length: 2 ** all.length }, (_, choice) =>
    all.filter((_, bit) => (choice >> bit) % 2 === 1),
  ).toSorted((a, b) => a.length - b.length);

function findingOf(kept: readonly Guarantee[], cycle: readonly Precedence[]): Finding {
  const [only, ...others] = kept;
  const type =
    only === undefined ? 'circular-versions' : others.length === 0 ? only : 'session-guarantees';
  const name = kept.length === 0 ? 'what was there' : kept.join(' and ');
  const descriptions = cycle.flatMap(({ description }) =>
    description === undefined ? [] : [description],
  );
  const evidence = new Set(cycle.flatMap((each) => each.evidence));
  const operations = [...evidence].toSorted((a, b) => b.invokeIndex - a.invokeIndex);
  const claim = `no order of versions explains ${name}`;
  const proof = descriptions.join(', ');
  // A short proof fits into the summary. A longer one goes into the finding's explanation.
  return descriptions.length <= 2
    ? violation(type, `${claim}: ${proof}`, operations)
    : withStory(violation(type, claim, operations), asSentence(proof));
}
