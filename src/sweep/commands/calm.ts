/**
 * Runs the commands without a fault, and learns what their progress looks like. Whatever fails here
 * is a mistake of the set-up, and never a verdict about the system.
 */
import { assertionFinding } from '../../../checkers/assertions.ts';
import { type DspError, usageError } from '../../core/errors.ts';
import { listTargets } from '../../core/model/blocked-calls.ts';
import { sweepCommandAssertion, sweepCommandProgress } from '../../core/model/command-load.ts';
import { addressAt, roleAt } from '../../core/model/roles.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { shortened } from '../../core/text/visible-text.ts';
import type { Baseline } from './baseline.ts';
import { Progress, type Round } from './progress.ts';
import { type CommandResult, failedReportOf, hasFailedAssertion } from './runner.ts';
import type { CommandSession } from './session.ts';
import { isLoad, type TestCommand } from './template.ts';
import type { Timeline } from './timelines.ts';

export interface Calm {
  readonly baseline: Baseline;
  /** The nodes refused a command that had passed. That is this error, unless they stay so. */
  readonly refusal?: DspError;
}

export const roundSecondsMin = 1;
const idleSeconds = 1.5;
/** Nodes may accept connections some seconds before they accept writes. */
const warmUpSeconds = 10;
/**
 * A third round keeps rare goals out of the signs, and further runs show that a command is not
 * flaky. Both are left out if a round takes longer than `quickSeconds`.
 */
const wanted = { rounds: 3, roundsMax: 8, runs: 8, quickSeconds: 3 };

/** Resolves with its last run. */
export async function runFirstCommand(
  session: CommandSession,
  first: TestCommand,
): Promise<CommandResult> {
  const attempt = (): Promise<CommandResult> => session.load.runAlone(first);
  return whileWarmingUp(session, attempt, (result) => !isWorthRetry([result]));
}

/** It ends with the timeline's check. */
export async function measureCalm(session: CommandSession, timeline: Timeline): Promise<Calm> {
  const { controls } = session;
  const { round, startSeconds } = await firstRound(session, timeline);
  await requirePassed(session, round.results);
  const rounds = [round];
  const idle = await session.measure(() => controls.wait(idleSeconds).then(() => []));
  const baselineWith = (checked: readonly CommandResult[]): Baseline => {
    // The first round may have met an election, or have created what the others use.
    const measured = rounds.length > 2 ? rounds.slice(1) : rounds;
    const results = [...measured.flatMap((each) => each.results), ...checked];
    return {
      progress: requireProof(session, new Progress(measured, idle.diskWrites / idle.seconds)),
      longestRunSeconds: Math.max(...results.map(({ seconds }) => seconds)),
      startSeconds,
      hasAssertions: results.some(({ reports }) =>
        reports.some(({ kind, condition }) => kind === 'always' && condition !== undefined),
      ),
      passes: passesIn(rounds),
    };
  };
  while (timeline.singleton === undefined && needsMore(rounds)) {
    const next = await runRound(session, timeline);
    const failed = next.results.find(hasFailed);
    if (failed) {
      const error = await failureError(session, failed, 'when it ran again');
      if (failed.replies.outcome !== 'refused' || !isWorthRetry(next.results)) throw error;
      return { baseline: baselineWith([]), refusal: error };
    }
    rounds.push(next);
  }
  const checked = timeline.check ? [await session.load.runAlone(timeline.check)] : [];
  await requirePassed(session, checked);
  return { baseline: baselineWith(checked) };
}

function runRound(session: CommandSession, { repeated, singleton }: Timeline): Promise<Round> {
  const { load, host } = session;
  const { timeoutSeconds } = host.settings;
  if (singleton === undefined)
    return session.measure(() => load.round(repeated, roundSecondsMin, timeoutSeconds));
  return session.measure(() =>
    load.collect(() => {
      load.start(singleton);
      load.repeat(repeated);
      return load.drainAfter(singleton, Infinity);
    }),
  );
}

async function firstRound(
  session: CommandSession,
  timeline: Timeline,
): Promise<{ round: Round; startSeconds: number }> {
  const { controls, host } = session;
  let startSeconds = 0;
  const timed = async (): Promise<Round> => {
    const { replies } = host.requests;
    const seconds = controls.stopwatch();
    let isOver = false;
    const running = runRound(session, timeline).finally(() => (isOver = true));
    const firstReply = controls
      .lastUntil(() => isOver || host.requests.replies > replies, Infinity)
      .then(() => (startSeconds = seconds()));
    return (await Promise.all([running, firstReply]))[0];
  };
  const isFinal = ({ results, writes }: Round): boolean =>
    results.some(hasFailed)
      ? !isWorthRetry(results)
      : timeline.singleton !== undefined || writes.hasDurableWrite || writes.refused.size === 0;
  const round = await whileWarmingUp(session, timed, isFinal);
  return { round, startSeconds };
}

function needsMore(rounds: readonly Round[]): boolean {
  if (rounds.length === 1) return true;
  if (rounds.at(-1)!.seconds >= wanted.quickSeconds) return false;
  const runs = Math.min(...passesIn(rounds).values());
  return rounds.length < (runs < wanted.runs ? wanted.roundsMax : wanted.rounds);
}

function passesIn(rounds: readonly Round[]): Map<string, number> {
  const results = rounds.flatMap((each) => each.results);
  const byName = Map.groupBy(results, ({ command }) => command.name);
  return new Map(Array.from(byName, ([name, { length }]) => [name, length]));
}

/** A command that has reached no node would fail again. */
async function whileWarmingUp<Result>(
  { controls, host }: CommandSession,
  attempt: () => Promise<Result>,
  isFinal: (result: Result) => boolean,
): Promise<Result> {
  const seconds = controls.stopwatch();
  for (;;) {
    const result = await attempt();
    const mayRetry = host.requests.sent > 0 && seconds() < warmUpSeconds && !controls.mustStop();
    if (isFinal(result) || !mayRetry) return result;
    await controls.wait(0.5);
  }
}

const hasFailed = (result: CommandResult): boolean => problemOf(result) !== undefined;

/** A later pass must not hide a failed assertion. */
const isWorthRetry = (results: readonly CommandResult[]): boolean =>
  results.some(hasFailed) && !results.some(hasFailedAssertion);

function problemOf(result: CommandResult): string | undefined {
  const report = failedReportOf(result);
  if (report) return `has a failed assertion (${assertionFinding(report, []).summary})`;
  if (result.hasDamagedReport) return 'wrote a line of assertions that dsp cannot read';
  if (result.violatingLine) return `printed a line that matches ${sweepCommandAssertion}`;
  return result.failure;
}

export async function requirePassed(
  session: CommandSession,
  results: readonly CommandResult[],
): Promise<void> {
  const failed = results.find(hasFailed);
  if (failed) throw await failureError(session, failed);
  const hasLoad = results.some(({ command }) => isLoad(command));
  if (hasLoad && session.host.requests.sent === 0) throw await unreachedError(session, results[0]!);
}

async function failureError(
  session: CommandSession,
  failed: CommandResult,
  when = '',
): Promise<DspError> {
  const { host } = session;
  const { command, wasKilled, seconds, lines } = failed;
  const log = host.runner.keepOutput(failed, true);
  const hints = [
    wasKilled &&
      'dsp repeats a command, so give it a short duration; or raise --operation-timeout-ms',
    when !== '' &&
      'dsp repeats it on the same cluster, so it must cope with its own earlier data, or be the singleton_driver_ of a template folder',
    host.requests.sent === 0 && (await addressHint(session)),
    lines.length > 0 && `its output is in the run's ${log}, and ends with: ${lastWords(lines)}`,
  ];
  const problem = wasKilled ? `did not end within ${Math.round(seconds)} s` : problemOf(failed);
  return usageError(
    `without any fault, ${[command.name, problem, when].filter(Boolean).join(' ')}`,
    hints.filter(Boolean).join('; ') || undefined,
  );
}

const lastWords = (lines: readonly string[]): string =>
  lines
    .slice(-3)
    .map((line) => shortened(line.trim(), 160))
    .join(' ⏎ ');

const unreachedError = async (
  session: CommandSession,
  { command }: CommandResult,
): Promise<DspError> =>
  usageError(`${command.name} passed, but connected to no node`, await addressHint(session));

async function addressHint({ run, host }: CommandSession): Promise<string> {
  const { topology } = run.cluster;
  const addresses = clientNodes(topology)
    .map((node) => addressAt(node, roleAt({ system: run.resolved.system, topology }, node).ports))
    .map(({ host: name, port }) => `${name}:${port}`);
  const blocked = await host.blocked();
  const tried = blocked.length > 0 ? `it tried ${listTargets(blocked)}, but ` : '';
  return `${tried}the nodes are at ${addresses.join(', ')}`;
}

function requireProof({ host }: CommandSession, progress: Progress): Progress {
  if (host.settings.progress && !progress.showsPattern)
    throw usageError(
      `without any fault, the output did not always match the option ${sweepCommandProgress}`,
    );
  if (progress.isProof) return progress;
  throw usageError(
    'the commands pass, but nothing shows that they make progress: dsp saw no accepted write, and the nodes wrote no more to their disks than when idle',
    `an exit status of 0 is no proof; name a line that they print only after a success, with --option ${sweepCommandProgress}=PATTERN`,
  );
}
