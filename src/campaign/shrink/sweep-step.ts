/**
 * Reduces a failed sweep to the step that failed. A sweep is a run that tests one fault after
 * another. Its history has a mark, an entry of `phaseProcess`, at the start of each step.
 */
import { spanOfFinding } from '../../core/findings/finding-span.ts';
import { type Entry, isNemesis, phaseProcess } from '../../core/history/entry.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { withLastingStep } from '../../core/history/lasting-step.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import { effectsChecker } from '../../core/model/effects.ts';
import { withoutShard } from '../../core/model/shard.ts';
import { type SweepMarks, sweepName, sweepOnly } from '../../core/model/sweep.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import { nsPerSecond } from '../../core/time.ts';
import { giveUp } from '../../services/sweep/steps.ts';

/** Lets delayed clients finish their schedule. */
const spareSeconds = 5;

/** The steps that repeat a finding; undefined if any step may have caused it. */
export function stepsToRepeat(
  finding: Finding | undefined,
  marks: readonly Entry[],
): string[] | undefined {
  if (finding?.step === undefined || finding.isStepSuspected) return undefined;
  const spans = stepSpans(marks);
  const span = spanOfFinding(finding, spans);
  return span ? withLastingStep(span, spans).map(({ id }) => id) : [finding.step];
}

export const withOnlySteps = (plan: Plan, steps: readonly string[] | undefined): Plan =>
  steps === undefined
    ? plan
    : { ...plan, options: { ...withoutShard(plan).options, [sweepOnly]: steps.join() } };

/**
 * Converts a sweep from the first of `steps` to the last, or else all of it, into an ordinary plan
 * and its load.
 */
export function asOrdinaryRun(
  recorded: Plan,
  history: Iterable<Entry>,
  steps: readonly string[] | undefined,
): { readonly plan: Plan; readonly entries: readonly Entry[] } {
  const { sweep: _, ...plan } = recorded;
  // Collect the step's entries. Its first, the mark, becomes the mark that starts an ordinary load.
  const stepEntries: Entry[] = [];
  let planned: SweepMarks['sweep-planned'] | undefined;
  const step = steps?.at(-1);
  let current: string | undefined;
  let isInStep = false;
  for (const entry of history) {
    const mark = entry.process === phaseProcess ? entry.f : undefined;
    if (mark === 'heal') break;
    if (mark === 'sweep-planned') planned = entry.value as SweepMarks[typeof mark];
    if (mark === 'sweep-step') {
      if (current === step) isInStep = false;
      current = (entry.value as SweepMarks[typeof mark]).id;
      isInStep ||= steps === undefined || current === steps[0];
    }
    if (isInStep) stepEntries.push(stepEntries.length === 0 ? { ...entry, f: 'load' } : entry);
  }
  const { entries, concurrency } = onFewThreads(stepEntries, clientNodes(topologyOf(plan)));
  const families = stepEntries.flatMap(({ process }) =>
    isNemesis(process) ? process.slice('nemesis:'.length) : [],
  );
  const options = Object.entries(plan.options).filter(([key]) => !key.startsWith(`${sweepName}.`));
  // Keep the operation timeout that the sweep used. The `give-up` step has its own.
  const timeoutMs = step === 'give-up' ? giveUp.giveUpMs : planned?.timeoutMs;
  const seconds =
    stepEntries.length === 0
      ? 0
      : (stepEntries.at(-1)!.timeNs - stepEntries[0]!.timeNs) / nsPerSecond;
  return {
    entries,
    plan: {
      ...plan,
      ...(plan.checks && {
        checks: plan.checks.filter(({ checker }) => checker !== effectsChecker),
      }),
      nemeses: [...new Set(families)],
      options: Object.fromEntries(options),
      concurrency,
      operationTimeoutMs: timeoutMs ?? plan.operationTimeoutMs,
      timeLimitSeconds: Math.ceil(seconds) + spareSeconds,
    },
  };
}

/**
 * Renumbers the clients to as few threads as possible, because a sweep varies its number of
 * clients. Each action gets the first free thread of its node. Thread t uses node t modulo the
 * number of nodes.
 */
function onFewThreads(
  recorded: readonly Entry[],
  nodes: readonly NodeId[],
): { readonly entries: readonly Entry[]; readonly concurrency: number } {
  // For each thread, the recorded process whose action is in progress; undefined if it is free.
  const processOnThread: (number | undefined)[] = [undefined];
  const entries = recorded.map((entry) => {
    const { process, type, node } = entry;
    if (typeof process !== 'number') return entry;
    let thread = processOnThread.indexOf(process);
    if (thread < 0) {
      thread = Math.max(0, nodes.indexOf(node!));
      while (processOnThread[thread] !== undefined) thread += nodes.length;
    }
    processOnThread[thread] = type === 'invoke' ? process : undefined;
    return { ...entry, process: thread };
  });
  return { entries, concurrency: processOnThread.length };
}
