/** Performs one task in this process. Crashes and hangs are handled by the parent process. */
import { childrenCpuSeconds } from '../core/children-cpu.ts';
import { present } from '../core/present.ts';
import { type Definitions, definitionsFor } from '../run/definitions.ts';
import { runPlan, type RunResult } from '../run/run.ts';
import { judgeSimulated, simulate } from '../run/simulate.ts';
import type { RunVerdict } from '../run/verdict-from.ts';
import { temporaryFolder } from '../runtimes/leftovers/temporary-folder.ts';
import type { BriefVerdict, Performance, Task } from './task.ts';

export interface Stops {
  /** Aborts to heal, end the run, and judge the recorded history. */
  readonly signal: AbortSignal;
  readonly stopNow: AbortSignal;
}

/**
 * Rejects if the task cannot begin, for example because of an unknown system or a folder that
 * cannot be created.
 */
export async function perform(task: Task, stops: Stops): Promise<Performance> {
  const [before, ofChildrenBefore] = [process.cpuUsage(), childrenCpuSeconds()];
  const definitions = await definitionsFor(task.plan, process.cwd());
  const { verdict, folder } = await (task.mode === 'simulate'
    ? simulated(task, definitions, stops)
    : runIn(task, definitions, stops));
  const { user, system } = process.cpuUsage(before);
  const ofDatabases = task.mode === 'simulate' ? childrenCpuSeconds() - ofChildrenBefore : 0;
  return {
    verdict: briefly(verdict),
    ...(folder === undefined ? {} : { folder }),
    cpuSeconds: (user + system) / 1e6 + ofDatabases,
    memoryMegabytes: Math.round(process.memoryUsage.rss() / 2 ** 20),
  };
}

interface Performed {
  readonly verdict: RunVerdict;
  readonly folder?: string;
}

async function simulated(
  { plan }: Task,
  definitions: Definitions,
  { signal }: Stops,
): Promise<Performed> {
  return {
    verdict: await judgeSimulated(plan, await simulate(plan, definitions, { signal }), definitions),
  };
}

async function runIn(task: Task, definitions: Definitions, stops: Stops): Promise<Performed> {
  const run = (outFolder: string): Promise<RunResult> =>
    runPlan(task.plan, {
      definitions,
      outFolder,
      keep: false,
      stopOnViolation: task.stopOnViolation === true,
      ...stops,
    });
  if (task.outFolder !== undefined) return run(task.outFolder);
  using passing = temporaryFolder();
  const { verdict } = await run(passing.path);
  return { verdict };
}

export function briefly(verdict: RunVerdict): BriefVerdict {
  const { kind, reason, error, errorCode } = verdict;
  return {
    verdict: verdict.verdict,
    ...present({ kind, reason, error, errorCode }),
    summary: verdict.summary,
    interrupted: verdict.interrupted,
    seed: verdict.seed,
    counts: verdict.counts,
    findings: verdict.findings.map(({ type, title, kind: gravity, summary, entries }) => ({
      type,
      ...present({ title }),
      kind: gravity,
      summary,
      entries,
    })),
    checks: verdict.checks.map(({ checker, verdict: said, summary, findings, notApplicable }) => ({
      checker,
      ...present({ notApplicable }),
      findings: findings.map((each) => ({
        type: each.type,
        ...present({ title: each.title }),
        kind: each.kind,
        summary: each.summary,
      })),
      verdict: said,
      summary,
    })),
    durationSeconds: verdict.durationSeconds,
  };
}
