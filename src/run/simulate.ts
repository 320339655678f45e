/**
 * Executes a simulated run in memory and judges it in this process, for callers with thousands of
 * runs that need a folder only for a few. `runPlan` gives the same run in a folder.
 *
 * A checker that runs out of memory crashes this process too, so production code calls this in a
 * disposable worker process.
 */
import { redactor } from '../redaction/current.ts';
import { redactLines } from '../redaction/log-lines.ts';
import { redactRecord } from '../redaction/records.ts';
import { topologyOf, serviceNodes } from '../core/model/topology.ts';
import { jsonCopy } from '../simulator/network/json-copy.ts';
import { type Entry, isClient } from '../core/history/entry.ts';
import { firstFailure, messageOf } from '../core/errors.ts';
import type { Plan } from '../core/model/plan.ts';
import { traceOf, type Traced } from '../core/model/trace.ts';
import type { CheckResult } from '../core/findings/verdict.ts';
import { checkerOf } from '../config/definitions/checker-of-spec.ts';
import { runChecks } from '../judge/run-checks.ts';
import type { StoryInput } from '../judge/stories/story-input.ts';
import { outputInMemory } from '../simulator/output.ts';
import { simRuntime, type SimRuntimeOptions } from '../simulator/runtime.ts';
import { budgetOf, checkerSpecsOf } from './verdict/checker-specs.ts';
import { historyHeader, liveRun } from './live-run.ts';
import { builtIn, definitionsIn, type Definitions } from './plan/definitions.ts';
import { resolvePlan } from './plan/plan.ts';
import {
  beginRedaction,
  entryRedaction,
  isSameOutcome,
  checkersMayReadUserData,
  mayHaveSecrets,
  quotesLogs,
} from './recording/redaction.ts';
import { interceptUncaughtErrors } from './clients/uncaught-errors.ts';
import { verdictFrom, type RunVerdict } from './verdict/verdict-from.ts';
import { withFailure } from './verdict/with-failure.ts';

/** The data that a run would have written to disk. */
export interface SimulatedRun extends StoryInput {
  /** In the order in which they happened. */
  readonly events: readonly Traced[];
  /**
   * An error of the harness or the environment; the other fields have what was recorded until then.
   */
  readonly failure: unknown;
}

export interface SimulateOptions extends Pick<SimRuntimeOptions, 'onDelivery' | 'system'> {
  /** Aborts to end the run early. */
  readonly signal?: AbortSignal;
  readonly warn?: ((line: string) => void) | undefined;
  /** Gets the clock of the run before anything starts. */
  readonly useClock?: (nowNs: () => number) => void;
}

/** Runs the plan under the simulator, whatever runtime it names. */
export async function simulate(
  plan: Plan,
  definitions: Definitions,
  { signal = new AbortController().signal, useClock, warn, ...options }: SimulateOptions = {},
): Promise<SimulatedRun> {
  using _ = interceptUncaughtErrors();
  using _redaction = beginRedaction(plan, definitions);
  const redacted = entryRedaction(plan, definitions);
  const output = outputInMemory();
  const runtime = simRuntime({ ...options, output });
  const header = historyHeader(runtime);
  useClock?.(() => runtime.clock.now() - header.originNs);
  const entries: Entry[] = [];
  const resolved = resolvePlan(plan, await definitionsIn(runtime, plan, definitions));
  const live = () =>
    liveRun(plan, resolved, runtime, {
      originNs: header.originNs,
      clusterOptions: { runFolder: '', keepDisks: false, warn },
      record: (entry) => void entries.push(asStored(redacted(entry))),
      log: () => {},
      onStart: () => {},
      signal,
      stopNow: signal,
    });
  const failure = await live().then(() => undefined, firstFailure);
  return {
    history: { header, entries, torn: false },
    trace: traceOf(output.events),
    nodes: serviceNodes(topologyOf(plan)),
    topology: topologyOf(plan),
    injected: runtime.injected?.(),
    logs: output.logs,
    events: output.events,
    failure,
  };
}

/** The entry as it would be read from a file. Entries never change, but their values may. */
function asStored(entry: Entry): Entry {
  const { key = null, value } = entry;
  return isUnchangedByJson(key) && isUnchangedByJson(value) ? entry : jsonCopy(entry);
}

const isUnchangedByJson = (value: unknown): boolean =>
  value === null || typeof value === 'string' || (Number.isFinite(value) && !Object.is(value, -0));

/** The content of `verdict.json` for such a run, including its failure, if any. */
export async function judgeSimulated(
  plan: Plan,
  run: SimulatedRun,
  definitions: Definitions = builtIn,
): Promise<RunVerdict> {
  const verdict = await judgeUnredacted(plan, run, definitions);
  if (!mayHaveSecrets(plan)) return verdict;
  // The verdict may quote the user's values. Let the redactor learn the secrets in them first.
  if (verdict.verdict !== 'valid' && checkersMayReadUserData(plan, definitions))
    for (const { process, value } of run.history.entries)
      if (isClient(process)) redactor().guessFrom(value);
  if (!quotesLogs(verdict)) return redactRecord(verdict);
  // The verdict quotes log lines. Its titles must match those of the same run on disk, which come
  // from redacted lines, so judge again with those.
  const logs = (run.logs?.() ?? []).map(({ node, file, lines }) => ({
    node,
    file,
    lines: [...redactLines(lines, redactor())],
  }));
  const rejudged = await judgeUnredacted(plan, { ...run, logs: () => logs }, definitions);
  return redactRecord(isSameOutcome(verdict, rejudged) ? rejudged : verdict);
}

async function judgeUnredacted(
  plan: Plan,
  run: SimulatedRun,
  { workloads }: Definitions,
): Promise<RunVerdict> {
  const startedMs = performance.now();
  const checks: CheckResult[] = [];
  await runChecks(
    checkerSpecsOf(plan).map((spec) => checkerOf(spec, workloads)),
    run,
    budgetOf(plan),
    ({ result }) => void checks.push(result),
  );
  const { history, failure } = run;
  const error = failure === undefined ? undefined : messageOf(failure);
  const checkSeconds = (performance.now() - startedMs) / 1000;
  const judged = verdictFrom(plan, history, checks, checkSeconds, error);
  return failure === undefined ? judged : withFailure(judged, failure, { interrupted: false });
}
