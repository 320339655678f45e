/**
 * Relates the findings of different checks. A broken invariant inside the nodes is usually closer
 * to the bug than the anomaly that clients observed, so it is mentioned and listed early.
 */
import type { CheckResult, Finding } from '../../core/findings/verdict.ts';
import { brokenAtNs } from '../../core/findings/event-evidence.ts';
import { missingAppendOf } from '../../core/findings/isolation.ts';

/**
 * Adds the invariant that broke first to the story (the sentences below the headline) of each
 * check's first violation, together with its clues: facts from the nodes' traces.
 */
export function withInsideStory(checks: readonly CheckResult[]): readonly CheckResult[] {
  const [firstBroken] = brokenInvariants(checks.flatMap(({ findings }) => findings));
  if (firstBroken === undefined) return checks;
  const sentence = `Inside the nodes: ${firstBroken.summary}.`;
  const invariantClues = firstBroken.clues ?? [];
  const extend = (check: CheckResult): CheckResult => {
    const [first, ...others] = check.findings;
    // Only safety violations that clients observed are extended, not the invariants themselves.
    if (first?.kind !== 'safety' || brokenAtNs(first) !== undefined) return check;
    const findingClues = first.clues ?? [];
    const clues = [
      ...invariantClues,
      ...findingClues.filter(({ name }) => !invariantClues.some((clue) => clue.name === name)),
    ];
    // A story begins with one sentence for each of its clues. These are replaced by the merged
    // list.
    const story = [
      sentence,
      ...clues.map((clue) => clue.sentence),
      ...(first.story ?? []).slice(findingClues.length),
    ];
    return {
      ...check,
      findings: [{ ...first, story, ...(clues.length > 0 && { clues }) }, ...others],
    };
  };
  return checks.map(extend);
}

/**
 * Moves broken invariants up, the earliest first. Only the first of `findings` stays before them,
 * because it names the damage, unless it is a cycle of transactions, which says little about its
 * cause. For a liveness violation, a node's exit or a starved pool comes before the clients that it
 * left waiting.
 */
export function causesFirst(findings: readonly Finding[]): Finding[] {
  const cause =
    findings.find(({ type }) => type === 'unexpected-exit') ??
    findings.find(({ type, kind }) => type === 'crash-loop' && kind === 'liveness') ??
    findings.find(({ type, kind }) => type === 'pool-starved' && kind === 'liveness');
  if (cause !== undefined && findings[0]!.kind === 'liveness')
    return [...new Set([cause, ...findings])];
  const harm = findings.slice(0, 1).filter(namesDamage);
  return [...new Set([...harm, ...brokenInvariants(findings), ...findings])];
}

/**
 * A lost append is a cycle too, but does name the damage. In a sweep it still follows the broken
 * invariants, because the leading finding gives the run's fingerprint, which must stay stable.
 */
const namesDamage = (finding: Finding): boolean =>
  !cycleType.test(finding.type) ||
  (missingAppendOf(finding)?.anomaly === 'lost' && finding.step === undefined);

/** Adya's names for cycles of dependencies between transactions. */
const cycleType = /^G(0|1c|2|-single|-nonadjacent)/;

const brokenInvariants = (findings: readonly Finding[]): Finding[] =>
  findings
    .filter((finding) => brokenAtNs(finding) !== undefined)
    .toSorted((a, b) => brokenAtNs(a)! - brokenAtNs(b)!);
