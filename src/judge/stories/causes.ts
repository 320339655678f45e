/**
 * Relates the findings of different checks. A broken invariant of the nodes is usually nearer to
 * the mistake in the code than what clients saw of it.
 */
import type { CheckResult, Finding } from '../../core/findings/verdict.ts';
import { tracedEvidence } from './occurrence.ts';

/** Adds the invariant that broke first to the story of each check's first violation. */
export function withInsideStory(checks: readonly CheckResult[]): readonly CheckResult[] {
  const [inside] = brokenInvariants(checks.flatMap(({ findings }) => findings));
  if (inside === undefined) return checks;
  const sentence = `Inside the nodes: ${inside.summary}.`;
  const inner = inside.clues ?? [];
  const extended = (check: CheckResult): CheckResult => {
    const [first, ...others] = check.findings;
    if (first?.kind !== 'safety' || brokenAtNs(first) !== undefined) return check;
    const own = first.clues ?? [];
    const clues = [
      ...inner,
      ...own.filter(({ name }) => !inner.some((clue) => clue.name === name)),
    ];
    // A story begins with the sentences of its clues.
    const story = [
      sentence,
      ...clues.map((clue) => clue.sentence),
      ...(first.story ?? []).slice(own.length),
    ];
    return {
      ...check,
      findings: [{ ...first, story, ...(clues.length > 0 && { clues }) }, ...others],
    };
  };
  return checks.map(extended);
}

/**
 * Moves broken invariants up, the earliest first. Only the first of `findings` stays before them,
 * as it names the harm, unless it is a cycle of transactions, which says little about its cause.
 * Among violations of liveness, a node's exit comes before the clients that it left waiting.
 */
export function causesFirst(findings: readonly Finding[]): Finding[] {
  const exit = findings.find(({ type }) => type === 'unexpected-exit');
  if (exit !== undefined && findings[0]!.kind === 'liveness')
    return [...new Set([exit, ...findings])];
  const harm = findings
    .slice(0, 1)
    .filter(({ type, summary }) => !cycleType.test(type) || summary.startsWith('lost append'));
  return [...new Set([...harm, ...brokenInvariants(findings), ...findings])];
}

const cycleType = /^G(0|1c|2|-single|-nonadjacent)/;

const brokenInvariants = (findings: readonly Finding[]): Finding[] =>
  findings
    .filter((finding) => brokenAtNs(finding) !== undefined)
    .toSorted((a, b) => brokenAtNs(a)! - brokenAtNs(b)!);

/** The time of the last event, for a violation whose only evidence is events of traces. */
function brokenAtNs(finding: Finding): number | undefined {
  if (finding.kind !== 'safety' || finding.entries.length > 0) return undefined;
  const times = tracedEvidence(finding).map(({ timeNs }) => timeNs);
  return times.length === 0 ? undefined : Math.max(...times);
}
