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
import { Progress, type Round } from './progress.ts';
import { type CommandResult, failedReportOf } from './runner.ts';
import type { CommandSession } from './session.ts';
import { isCheck, isLoad, type TestCommand } from './template.ts';

export interface Baseline {
  readonly progress: Progress;
  readonly longestRunSeconds: number;
  /** From the start of a command to the first reply that it gets. */
  readonly startSeconds: number;
  readonly hasAssertions: boolean;
  /** The singleton driver, if it needs a fresh cluster for each run. */
  readonly singleton?: TestCommand;
}

export const roundSecondsMin = 1;
const idleSeconds = 1.5;
/** Nodes may accept connections some seconds before they accept writes. */
const warmUpSeconds = 10;
/** A third round keeps rare goals out of the signs, unless it costs more than this. */
const quickRoundSeconds = 3;

/** Runs one `first_` command, as Antithesis does. */
export async function runFirstCommand(session: CommandSession): Promise<void> {
  const { controls, host, load } = session;
  const firsts = host.settings.commands.filter(({ kind }) => kind === 'first');
  const [first] = controls.random.shuffle(firsts);
  if (first === undefined) return;
  const attempt = async (): Promise<CommandResult[]> => [await load.runAlone(first)];
  await requirePassed(session, await whileWarmingUp(session, attempt, (all) => !isWorthRetry(all)));
}

export async function measureCalm(session: CommandSession): Promise<Baseline> {
  const { controls, host, load } = session;
  const { commands, timeoutSeconds } = host.settings;
  const round = (): Promise<Round> =>
    session.measure(() => load.round(commands, roundSecondsMin, timeoutSeconds));
  const singleton = commands.find(({ kind }) => kind === 'singleton_driver');
  const once = (): Promise<Round> => session.measure(async () => [await load.runAlone(singleton!)]);

  let startSeconds = 0;
  const timed = async (): Promise<Round> => {
    const { replies } = host.requests;
    const seconds = controls.stopwatch();
    let isOver = false;
    const running = (singleton ? once() : round()).finally(() => (isOver = true));
    const firstReply = controls
      .lastUntil(() => isOver || host.requests.replies > replies, Infinity)
      .then(() => (startSeconds = seconds()));
    return (await Promise.all([running, firstReply]))[0];
  };
  const isFinal = (each: Round): boolean =>
    each.results.some(hasFailed)
      ? !isWorthRetry(each.results)
      : singleton !== undefined || each.writes.hasDurableWrite || each.writes.refused.size === 0;
  const rounds = [await whileWarmingUp(session, timed, isFinal)];
  await requirePassed(session, rounds[0]!.results);
  const checked = await runChecks(session);
  await requirePassed(session, checked);

  const idle = await session.measure(() => controls.wait(idleSeconds).then(() => []));
  const baselineOf = (measured: readonly Round[]): Baseline => {
    const results = [...measured.flatMap((each) => each.results), ...checked];
    return {
      progress: requireProof(session, new Progress(measured, idle.diskWrites / idle.seconds)),
      longestRunSeconds: Math.max(...results.map(({ seconds }) => seconds)),
      startSeconds,
      hasAssertions: results.some(({ reports }) =>
        reports.some(({ kind, condition }) => kind === 'always' && condition !== undefined),
      ),
    };
  };
  do {
    const next = await round();
    const results = [...next.results, ...(await runChecks(session))];
    if (singleton && results.some(hasFailed))
      return { ...baselineOf(rounds.slice(0, 1)), singleton };
    await requirePassed(session, results, 'when it ran again');
    rounds.push(next);
  } while (rounds.length < 3 && rounds.at(-1)!.seconds < quickRoundSeconds);
  // The first round may have met an election, or have created what the others use.
  return baselineOf(rounds.length > 2 ? rounds.slice(1) : rounds);
}

async function runChecks({ host, load }: CommandSession): Promise<CommandResult[]> {
  const results: CommandResult[] = [];
  for (const check of host.settings.commands.filter(isCheck))
    results.push(await load.runAlone(check));
  return results;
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
  results.some(hasFailed) &&
  results.every((each) => failedReportOf(each) === undefined && each.violatingLine === undefined);

function problemOf(result: CommandResult): string | undefined {
  const report = failedReportOf(result);
  if (report) return `has a failed assertion (${assertionFinding(report, []).summary})`;
  if (result.hasDamagedReport) return 'wrote a line of assertions that dsp cannot read';
  if (result.violatingLine) return `printed a line that matches ${sweepCommandAssertion}`;
  return result.failure;
}

async function requirePassed(
  session: CommandSession,
  results: readonly CommandResult[],
  when = '',
): Promise<void> {
  const { host } = session;
  const failed = results.find(hasFailed);
  if (failed === undefined) {
    const hasLoad = results.some(({ command }) => isLoad(command));
    if (hasLoad && host.requests.sent === 0) throw await unreachedError(session, results[0]!);
    return;
  }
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
  throw usageError(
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
