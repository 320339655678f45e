/**
 * The `members` checker: at the end, every node lists all nodes as members.
 *
 * It checks the last results of the final reads, and none under load. Nodes that agree may all be
 * wrong, which the checker `converged` does not detect.
 */
import { type Entry, phaseProcess } from '../src/core/history/entry.ts';
import {
  type Finding,
  invalid,
  unknown,
  valid,
  type Verdict,
} from '../src/core/findings/verdict.ts';
import { isMisdirected, isResponse } from './availability/error-classes.ts';
import { rolesIn } from './availability/roles.ts';
import { finalReadsIn, finalResultsIn, type LastResult } from './converged/last-results.ts';
import type { NamedChecker } from './spec.ts';
import { nodeExited } from './exit-marks.ts';

const checker = 'members';

export const members: NamedChecker = {
  name: checker,
  description: 'at the end every node lists all nodes as members',
  spec: { checker },
  check({ history: { entries }, nodes }) {
    const resultOf = (verdict: Verdict, summary: string, findings: readonly Finding[] = []) => ({
      checker,
      verdict,
      summary,
      findings,
    });
    if (entries.some(({ process, f }) => process === phaseProcess && f === nodeExited))
      return resultOf(
        unknown('undecided'),
        'a node exited unexpectedly, so it is uncertain which nodes are members',
      );
    const results = finalResultsIn(entries).flatMap((each) => each.results);
    if (results.length === 0)
      return resultOf(unknown('vacuous'), 'the members were not listed at the end');
    const all = nodes.length > 0 ? nodes : results.map(({ node }) => node);
    const roles = rolesIn(entries, all);
    const findings = results.flatMap((result) =>
      findingsOf(result, roles.find((role) => role.nodes.includes(result.node))?.nodes ?? all),
    );
    if (findings.length > 0) return resultOf(invalid('liveness'), findings[0]!.summary, findings);
    const silent = failedNodes(entries).filter(
      (node) => !results.some((each) => each.node === node),
    );
    return silent.length === 0
      ? resultOf(valid, `all ${results.length} nodes listed all members`)
      : resultOf(unknown('undecided'), `no list of members was read from ${silent.join(', ')}`);
  },
};

/** The nodes at which a final read failed, other than by a refusal such as a follower's. */
function failedNodes(entries: readonly Entry[]): string[] {
  const final = new Set(finalReadsIn(entries).map(({ completeIndex }) => completeIndex));
  const failures = entries.filter(
    (entry) => final.has(entry.index) && !isResponse(entry) && !isMisdirected(entry),
  );
  return [...new Set(failures.flatMap(({ node }) => node ?? []))];
}

function findingsOf({ node, value, entry }: LastResult, nodes: readonly string[]): Finding[] {
  const missing = nodes.filter((each) => !(value as readonly string[]).includes(each));
  if (missing.length === 0) return [];
  const summary = `at the end ${node} did not list ${missing.join(', ')}`;
  return [{ type: 'wrong-members', kind: 'liveness', summary, entries: [entry] }];
}
