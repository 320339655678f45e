/** Runs the `eventually_` or `finally_` command that ends a cluster's load. */
import { hangSecondsOf, type Judging, pauseSeconds } from './recovery.ts';
import type { CommandResult } from './runner.ts';
import type { TestCommand } from './template.ts';

/** Resolves with whether the check gave a result, if there is one. */
export async function runLastCheck(
  judging: Judging,
  singleton: CommandResult | undefined,
): Promise<boolean> {
  const { session, timeline } = judging;
  const { check } = timeline;
  if (check === undefined) return true;
  // Antithesis runs a `finally_` command only if every driver has run to its end.
  const unfinished = session.load.hasKilled
    ? 'but dsp had to kill a driver that hung'
    : singleton?.failure && 'but so did the singleton driver';
  return runCheck(judging, check, check.kind === 'finally' ? unfinished : undefined);
}

/**
 * A check may fail because a replica is still behind, so it is repeated. If it passes then, it may
 * as well have consumed its evidence. With a `doubt`, only a pass counts.
 */
async function runCheck(
  judging: Judging,
  check: TestCommand,
  doubt: string | undefined,
): Promise<boolean> {
  const { session, state, problems } = judging;
  const { controls, load } = session;
  const hangSeconds = hangSecondsOf(judging);
  const boundSeconds = controls.timings.boundSeconds();
  const seconds = controls.stopwatch();
  const first = await (load.hasKilled && doubt !== undefined
    ? problems.runOutOfTurn(check, hangSeconds)
    : load.runAlone(check, hangSeconds));
  session.underFaults.add(check.name);
  if (first.failure === undefined) return true;
  let last = first;
  while (last.failure !== undefined && seconds() < boundSeconds) {
    if (state.mustStop()) return true;
    await controls.wait(Math.max(pauseSeconds, seconds()));
    last = await problems.runOutOfTurn(check, hangSeconds);
  }
  const why = doubtAbout(first, last) ?? doubt;
  if (why === undefined) problems.report('check-failed', first, `${first.failure} after healing`);
  else problems.report('check-undecided', first, `${first.failure} after healing, ${why}`);
  return why === undefined;
}

function doubtAbout(first: CommandResult, last: CommandResult): string | undefined {
  if (last.failure === undefined) return 'and then passed; let it wait until the nodes agree';
  return first.wasKilled ? 'so it has checked nothing' : undefined;
}
