/**
 * A tryout (`dsp try`) starts the cluster of a plan, and runs the stages of `stages.ts` instead of
 * the plan's test. It has no history and no verdict, and its folder is temporary.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { notSettled } from '../../../checkers/availability/settlement.ts';
import { DspError, firstFailure } from '../../core/errors.ts';
import { phaseProcess } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type EventProblem, eventsMissed } from '../../core/model/system-events.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { redactor } from '../../redaction/current.ts';
import { removeLeftovers } from '../../runtimes/leftovers/leftovers.ts';
import { reapedFolder } from '../../runtimes/leftovers/snapshot-folder.ts';
import { startClientProgram } from '../clients/client-program.ts';
import { interceptUncaughtErrors } from '../clients/uncaught-errors.ts';
import { withFoundPorts } from '../found-ports.ts';
import type { LiveRun } from '../live-run-input.ts';
import { liveRun } from '../live-run.ts';
import type { ActiveRun } from '../phases/active-run.ts';
import { readSettingsBack } from '../phases/read-back.ts';
import type { Unsettled } from '../phases/settle.ts';
import { definitionsIn } from '../plan/definitions.ts';
import { resolvePlan, runtimeOf } from '../plan/plan.ts';
import { beginRedaction } from '../recording/redaction.ts';
import type { RunOptions } from '../run-options.ts';
import { checkEvents } from './events.ts';
import { describeFailure, type TryoutFailure } from './failure.ts';
import { notStartedResult, planWithSettings, settingsResult } from './settings.ts';
import type { StageName } from './stage.ts';
import { runStages, type StageListener } from './stages.ts';
import { neverSettledProblem } from './start.ts';

export type TryoutOptions = Pick<RunOptions, 'definitions' | 'signal' | 'stopNow' | 'onWarning'> &
  Pick<StageListener, 'onResult'>;

const log = (): void => {};

/** Resolves to the first thing to fix, if there is one. Rejects if it is interrupted. */
export async function tryOut(
  plan: Plan,
  options: TryoutOptions,
): Promise<TryoutFailure | undefined> {
  using _redaction = beginRedaction(plan, options.definitions);
  using _uncaughtErrors = interceptUncaughtErrors();
  await removeLeftovers(log);
  using temporary = reapedFolder();
  const folder = join(temporary.path, 'run');
  const listening: TryoutOptions = {
    ...options,
    onResult: (name, { notes = [], ...result }) =>
      options.onResult(name, { ...result, notes: notes.map((note) => redactor().text(note)) }),
  };
  const { failure, tried } = await withFoundPorts(plan, options, async (each, portSearch) => {
    mkdirSync(folder);
    const test = { stages: runStages, portSearch, checksEvents: true };
    return { folder, tried: each, failure: await attempt(each, folder, test, listening) };
  });
  options.signal.throwIfAborted();
  if (failure === undefined) await trySettings(tried, join(temporary.path, 'settings'), listening);
  else temporary.keep();
  return failure;
}

async function trySettings(tried: Plan, folder: string, options: TryoutOptions): Promise<void> {
  const plan = planWithSettings(tried, resolvePlan(tried, options.definitions).system);
  if (plan === undefined) return;
  mkdirSync(folder);
  const stages = async (run: ActiveRun): Promise<void> =>
    options.onResult('settings', settingsResult(await readSettingsBack(run)));
  const failure = await attempt(plan, folder, { stages }, { ...options, onWarning() {} });
  options.signal.throwIfAborted();
  if (failure) options.onResult('settings', notStartedResult(failure.message, failure.logLines));
}

/** What is done with a cluster once it has started. */
interface ClusterTest {
  readonly stages: (run: ActiveRun, listener: StageListener) => Promise<void>;
  readonly portSearch?: LiveRun['portSearch'];
  readonly checksEvents?: boolean;
}

async function attempt(
  plan: Plan,
  folder: string,
  { stages, portSearch, checksEvents }: ClusterTest,
  options: TryoutOptions,
): Promise<TryoutFailure | undefined> {
  const { definitions, signal, stopNow, onWarning, onResult } = options;
  let stage: StageName = 'start';
  let unsettled: Unsettled | undefined;
  const eventProblems: EventProblem[] = [];
  const listener: StageListener = { onBegin: (name) => void (stage = name), onResult };
  try {
    const runtime = runtimeOf(plan).make(plan, () => {});
    await using program = await startClientProgram(plan, { definitions, folder, log, signal });
    const resolved = resolvePlan(plan, await definitionsIn(runtime, plan, definitions));
    await liveRun(plan, resolved, runtime, {
      originNs: runtime.clock.now(),
      clusterOptions: { runFolder: folder, keepDisks: false, warn: onWarning },
      // A cluster that does not settle gets no test, only this mark.
      record({ process, f, value }) {
        if (process === phaseProcess && f === notSettled) unsettled = value as Unsettled;
        if (process === phaseProcess && f === eventsMissed)
          eventProblems.push(value as EventProblem);
      },
      onStart() {},
      log,
      program,
      portSearch,
      signal,
      stopNow,
      test: (run) => stages(run, listener),
    });
    if (unsettled !== undefined) throw neverSettledProblem(unsettled);
    if (!checksEvents || signal.aborted || portSearch?.needsRestart() === true) return undefined;
    stage = 'events';
    const events = checkEvents(plan, folder, eventProblems);
    if (events !== undefined) listener.onResult(stage, events);
    return undefined;
  } catch (thrown) {
    const error = firstFailure(thrown);
    if (!(error instanceof DspError)) throw error;
    return describeFailure(error, stage, folder, topologyOf(plan).nodes);
  }
}
