/**
 * Recognises the contradictions that stale reads cause. After two concurrent writes, two concurrent
 * reads may return one value each. One of them is stale, but nothing shows which. A store with
 * stale reads does this in some runs, and must not get a new fingerprint in those.
 */
import type { LinearizabilityCounterexample } from '../../src/core/findings/counterexample.ts';
import { staleReadTitle, unclassified } from '../../src/core/findings/finding-title.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { SearchLimits } from './engine.ts';
import type { HistoryPart } from './parts.ts';
import type { Problem } from './problem.ts';
import { everythingOf, kept, relax, retentionWithoutResult } from './relax.ts';
import { wgl } from './wgl.ts';

const stepsMax = 50_000;

/** Retitles a contradiction whose operations have an order if reads may return an old state. */
export function withStaleTitle(
  finding: Finding,
  parts: readonly HistoryPart[],
  limits: Omit<SearchLimits, 'stepsMax'>,
): Finding {
  if (finding.title !== unclassified) return finding;
  const { key, operations } = finding.details as LinearizabilityCounterexample;
  const problem = parts.find((part) => part.key === key)!.problem();
  const needed = new Set(
    operations.filter((each) => !each.supporting).map((each) => each.invokeIndex),
  );
  const retention = Uint8Array.from(problem.operations, ({ invokeIndex }, number) =>
    needed.has(invokeIndex) ? kept : retentionWithoutResult(problem, number),
  );
  const { kind } = wgl(withEarlyReads(relax(problem, retention).problem), { ...limits, stepsMax });
  return kind === 'linearizable' ? { ...finding, title: staleReadTitle } : finding;
}

/** Moves the call of each read to the beginning. */
function withEarlyReads(problem: Problem): Problem {
  const isReadCall = (event: number): boolean => event >= 0 && problem.readOnly[event] === 1;
  const events = Int32Array.from([
    ...problem.events.filter(isReadCall),
    ...problem.events.filter((event) => !isReadCall(event)),
  ]);
  // This renumbers the operations in the new order of their calls, as the engines expect.
  const reordered = { ...problem, operations: problem.operations, calls: problem.calls, events };
  return relax(reordered, everythingOf(problem)).problem;
}
