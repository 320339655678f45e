/** Starts the commands for a step, so that its fault meets their requests. */
import { type Entry, nemesisProcess } from '../../core/history/entry.ts';
import type { Judging } from './recovery.ts';
import type { CommandResult } from './runner.ts';
import type { CommandSession } from './session.ts';

/** A longer wait would look like a hang. */
const announcedQuietSeconds = 30;

/** No fault may begin before this has resolved. Later requests wait until the step has ended. */
export async function endQuietPeriods({ session, state }: Judging): Promise<void> {
  const { controls, run, host } = session;
  const seconds = Math.round(host.quiet.secondsLeft);
  if (seconds > announcedQuietSeconds)
    run.warn?.(`a command has asked for a quiet period, which lasts for another ${seconds} s`);
  await controls.lastUntil(() => host.quiet.secondsLeft === 0 || state.mustStop(), Infinity);
  host.quiet.isPostponed = true;
}

/** Resolves at a drawn moment in the first half of a run, with whether any node has responded. */
export async function startBeforeFault(judging: Judging): Promise<boolean> {
  const { session, timeline, baseline } = judging;
  const { controls, load, host } = session;
  const { startSeconds, longestRunSeconds } = baseline;
  const { replies } = host.requests;
  if (timeline.singleton) load.start(timeline.singleton);
  load.repeat(timeline.repeated);
  const secondsMax = 3 * startSeconds + controls.timings.recoverySecondsMax();
  const hasBegun = (): boolean => host.requests.replies > replies || host.quiet.isAwaited;
  const results = await load.collect(async () => {
    if (!(await controls.waitFor(hasBegun, secondsMax))) await load.drain(0);
  });
  if (!hasBegun()) {
    reportSilence(judging, results, secondsMax);
    return false;
  }
  const share = 0.1 + 0.3 * controls.random.fraction();
  await controls.wait(share * Math.max(0, longestRunSeconds - startSeconds));
  return true;
}

/** Nodes that ignore requests have stopped working. Without any request, the step has no load. */
function reportSilence(
  { session, state, problems }: Judging,
  results: readonly CommandResult[],
  seconds: number,
): void {
  const refused = results.findLast(({ replies }) => replies.outcome === 'refused');
  if (refused === undefined) return session.controls.miss('the commands sent no request');
  const predicate = `got no reply for ${Math.round(seconds)} s, while no fault was active`;
  problems.report('requests-refused', refused, predicate);
  state.isUsable = false;
}

/** For drivers that would all be waiting for a quiet period by the time that the fault begins. */
export function startWithFault({ session, timeline }: Judging): void {
  const { controls, load, host } = session;
  const start = ({ type, process }: Entry): void => {
    // These are over when their injection ends.
    const isBrief = controls.faults.declared.some(
      (family) => nemesisProcess(family) === process && isBriefFault(session, family),
    );
    if (type === 'invoke' && !isBrief) return;
    host.faults.listeners.delete(start);
    load.repeat(timeline.repeated);
  };
  host.faults.listeners.add(start);
}

export const isBriefFault = ({ controls }: CommandSession, family: string): boolean =>
  family === 'restart' || controls.environment.isOneShot(family);
