/** Performs one task in this process. Crashes and hangs are handled by the parent process. */
import { childrenCpuSeconds } from '../../core/host/children-cpu.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { present } from '../../core/data/present.ts';
import { takeCounts } from '../../runtimes/coverage/session.ts';
import { type Definitions, definitionsFor } from '../../run/plan/definitions.ts';
import { runPlan } from '../../run/run.ts';
import { judgeSimulated, simulate } from '../../run/simulate.ts';
import type { RunVerdict } from '../../run/verdict/verdict-from.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import type { BriefVerdict, Performance, Task } from './task.ts';

export interface Stops {
  /** Aborts to heal, end the run, and judge the recorded history. */
  readonly signal: AbortSignal;
  readonly stopNow: AbortSignal;
  readonly onWarning?: (line: string) => void;
}

/**
 * Rejects if the task cannot begin, for example because of an unknown system or a folder that
 * cannot be created.
 */
export async function perform(task: Task, stops: Stops): Promise<Performance> {
  const before = process.cpuUsage();
  const ofChildrenBefore = childrenCpuSeconds();
  const definitions = await definitionsFor(task.plan, process.cwd());
  const { verdict, folder, coverage } = await (task.mode === 'simulate'
    ? simulated(task, definitions, stops)
    : runIn(task, definitions, stops));
  // The counts of a run that is made a second time must not be added to the next one.
  if (task.coverage !== true) await takeCounts();
  const { user, system } = process.cpuUsage(before);
  const ofDatabases = task.mode === 'simulate' ? childrenCpuSeconds() - ofChildrenBefore : 0;
  return {
    verdict: briefly(verdict),
    ...present({ folder, coverage }),
    cpuSeconds: (user + system) / 1e6 + ofDatabases,
    memoryMegabytes: Math.round(process.memoryUsage.rss() / 2 ** 20),
  };
}

interface Performed {
  readonly verdict: RunVerdict;
  readonly folder?: string;
  readonly coverage: Performance['coverage'];
}

async function simulated(
  task: Task,
  definitions: Definitions,
  { signal, onWarning }: Stops,
): Promise<Performed> {
  const run = await simulate(task.plan, definitions, { signal, warn: onWarning });
  const verdict = await judgeSimulated(task.plan, run, definitions);
  return { verdict, coverage: await coverageOf(task, definitions) };
}

async function runIn(task: Task, definitions: Definitions, stops: Stops): Promise<Performed> {
  const run = async (outFolder: string): Promise<Performed> => {
    const { verdict, folder } = await runPlan(task.plan, {
      definitions,
      outFolder,
      keep: false,
      snapshots: task.snapshots,
      coverage: task.coverage === true,
      stopOnViolation: task.stopOnViolation === true,
      ...stops,
    });
    const ofRealNodes = traitsOf(task.plan.runtime).isVirtual ? undefined : folder;
    return { verdict, folder, coverage: await coverageOf(task, definitions, ofRealNodes) };
  };
  if (task.outFolder !== undefined) return run(task.outFolder);
  using passing = temporaryFolder();
  const { verdict, coverage } = await run(passing.path);
  return { verdict, coverage };
}

const coverageOf = async ({ plan, coverage }: Task, definitions: Definitions, folder?: string) =>
  coverage === true
    ? (await import('./task-coverage.ts')).taskCoverage(plan, definitions, folder)
    : undefined;

export function briefly(verdict: RunVerdict): BriefVerdict {
  const { kind, reason, error, errorCode, goals } = verdict;
  return {
    verdict: verdict.verdict,
    ...present({ kind, reason, error, errorCode, goals }),
    summary: verdict.summary,
    interrupted: verdict.interrupted,
    seed: verdict.seed,
    counts: verdict.counts,
    findings: verdict.findings.map(({ type, title, kind: gravity, warning, summary, entries }) => ({
      type,
      ...present({ title, warning }),
      kind: gravity,
      summary,
      entries,
    })),
    checks: verdict.checks.map(({ checker, verdict: said, summary, findings, notApplicable }) => ({
      checker,
      ...present({ notApplicable }),
      findings: findings.map((each) => ({
        type: each.type,
        ...present({ title: each.title, warning: each.warning }),
        kind: each.kind,
        summary: each.summary,
      })),
      verdict: said,
      summary,
    })),
    durationSeconds: verdict.durationSeconds,
  };
}
