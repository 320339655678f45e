/**
 * Restarts the service, and repeats the trial of each suspicion (`suspicions.ts`), with new ids and
 * new references. The service is restarted again only if a repetition leaves it broken.
 */
import type { TrialDifference } from '../../../checkers/explore/oracle.ts';
import { runPass, type SharedExploration } from './pass.ts';
import type { Suspicion } from './suspicions.ts';
import { leaderOf, type TrialQueue } from './trial-queue.ts';
import type { TrialRunner } from './trial-runner.ts';

/** How often a trial is repeated to reproduce its difference. */
export const repetitionsMax = 3;
/** The estimates of a confirmation are stretched, because a restarted service is slow. */
const stretch = 1.5;

/** Whether the time limit leaves no more than `spareMs`, once the confirmations have had theirs. */
export function isConfirmationDue(
  { suspicions: { pending }, restarts, budget }: SharedExploration,
  spareMs = 0,
): boolean {
  const neededMs = pending.reduce((sum, { costMs }) => sum + costMs, restarts.durationMs);
  return pending.length > 0 && budget.leftMs <= stretch * neededMs + spareMs;
}

/** Leaves no suspicion pending, and the service restarted. `cause` gets a failure to restart. */
export async function restartAndConfirm(shared: SharedExploration, cause: string): Promise<void> {
  const { suspicions, restarts, showProgress } = shared;
  for (let mustRestart = true; mustRestart || suspicions.pending.length > 0;) {
    const queue = suspicions.pending[0]?.queue;
    const id = queue?.subject.id ?? cause;
    try {
      if (mustRestart) {
        showProgress(id, 'restarting the service');
        mustRestart = false;
        await restarts.restart();
      }
      if (queue !== undefined) mustRestart = await confirmSubject(shared, queue);
    } catch (error) {
      shared.giveUp(id, error);
      for (const suspicion of pendingOf(shared, queue)) close(shared, suspicion, []);
    }
  }
}

const pendingOf = ({ suspicions }: SharedExploration, queue: TrialQueue | undefined): Suspicion[] =>
  suspicions.pending.filter((each) => each.queue === queue);

/** Confirms the suspicions of one subject. Resolves to whether one has left the service broken. */
function confirmSubject(shared: SharedExploration, queue: TrialQueue): Promise<boolean> {
  const { subject } = queue;
  const planned = pendingOf(shared, queue);
  shared.showProgress(subject.id, `confirming ${subject.id}`);
  return runPass(shared, {
    subject,
    leadersIn: () => planned.map(({ disturbance }) => leaderOf(disturbance)),
    async runTrials(runner) {
      runner.purpose = 'confirmation';
      if (planned.some(({ mayBeNoise }) => mayBeNoise)) await runner.extendReferences();
      for (const suspicion of planned) {
        // An earlier repetition may have shown the same differences.
        const isOpen = suspicion.differences.some((each) => shared.suspicions.isOpen(each));
        if (isOpen && (await confirm(shared, runner, suspicion))) return true;
      }
      return false;
    },
  });
}

/** Tries to reproduce the suspicion. Resolves to whether that has left the service broken. */
async function confirm(
  shared: SharedExploration,
  runner: TrialRunner,
  suspicion: Suspicion,
): Promise<boolean> {
  const { suspicions } = shared;
  const { disturbance, differences } = suspicion;
  if (disturbance === undefined) {
    runner.recordReferences();
    close(shared, suspicion, runner.oracle.serialViolations);
    return false;
  }
  const suspected = differences.find((each) => suspicions.isOpen(each));
  let reproduced: readonly TrialDifference[] | undefined;
  let mustRestart = false;
  for (let attempt = 0; attempt < repetitionsMax && !reproduced && !mustRestart; attempt++) {
    const outcome = await runner.runTrial(disturbance, suspicions.reported, suspected);
    if (outcome?.hasReproduced) reproduced = outcome.differences;
    mustRestart = outcome?.mustRestart === true;
  }
  close(shared, suspicion, reproduced ?? []);
  return mustRestart;
}

function close(
  { suspicions, markUnconfirmed }: SharedExploration,
  suspicion: Suspicion,
  reproduced: readonly TrialDifference[],
): void {
  const { queue, differences } = suspicion;
  const why = `this was seen once, but not on restarted instances: ${differences[0]!.summary}`;
  if (reproduced.length === 0) markUnconfirmed(queue.subject.id, why);
  suspicions.report(reproduced);
  suspicions.close(suspicion);
}
