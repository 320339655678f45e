/** Judges the commands around a step: their assertions, progress after healing, and checks. */
import { assertionFinding } from '../../../checkers/assertions.ts';
import { notSettled } from '../../../checkers/availability/settlement.ts';
import { present } from '../../core/data/present.ts';
import {
  commandChecker,
  commandProblem,
  type CommandProblem,
  type CommandProblemType,
  violationKinds,
} from '../../core/model/command-load.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { redactor } from '../../redaction/current.ts';
import { settle, type Unsettled } from '../../run/phases/settle.ts';
import { untilRestarted } from '../../run/phases/slow-starts.ts';
import type { SweepState } from '../state.ts';
import type { StepRecovery } from '../timings.ts';
import { type Baseline, roundSecondsMin } from './calm.ts';
import { provesProgress } from './progress.ts';
import { type CommandResult, failedReportOf } from './runner.ts';
import type { CommandSession } from './session.ts';
import { isCheck, isLoad, type TestCommand } from './template.ts';

/** A slow command gets this many rounds, however long they take. */
const attemptsMin = 3;
const pauseSeconds = 0.5;
const quotedLinesMax = 4;

export class CommandJudge {
  readonly #session: CommandSession;
  readonly #state: SweepState;
  readonly #baseline: Baseline;
  /** What has been reported in this step. */
  readonly #reported = new Set<string>();
  #fromNs = 0;

  constructor(session: CommandSession, state: SweepState, baseline: Baseline) {
    this.#session = session;
    this.#state = state;
    this.#baseline = baseline;
    session.load.listeners.add((result) => this.#judgeAssertions(result));
  }

  beginStep(): void {
    const { cluster, originNs } = this.#session.run;
    this.#reported.clear();
    this.#fromNs = cluster.clock.now() - originNs;
  }

  /** Leaves the load idle. Resolves to undefined if the commands do not make progress again. */
  async untilRecovered(): Promise<StepRecovery | undefined> {
    const { controls, load } = this.#session;
    const seconds = controls.stopwatch();
    if (!(await this.#untilSettled())) return undefined;
    if (this.#baseline.singleton) return this.#finishSingleton(seconds());
    const settledSeconds = seconds();
    // Runs that have met the fault prove nothing, and their length is not the system's.
    await load.drain(this.#hangSeconds);
    const waitedSeconds = await this.#untilProgress();
    if (waitedSeconds === undefined) return undefined;
    return { seconds: Number((settledSeconds + waitedSeconds).toFixed(3)), nodes: [] };
  }

  /** Resolves with whether every check gave a result. */
  async runChecks(): Promise<boolean> {
    for (const check of this.#session.host.settings.commands.filter(isCheck))
      if (!(await this.#runCheck(check))) return false;
    return true;
  }

  get #hangSeconds(): number {
    return this.#session.run.plan.recoveryBoundSeconds + 3 * this.#baseline.longestRunSeconds;
  }

  async #untilSettled(): Promise<boolean> {
    const { run, controls } = this.#session;
    const { cluster, resolved, interpreter } = run;
    const { signal } = controls.environment;
    const boundSeconds = controls.timings.recoverySecondsMax();
    await untilRestarted(cluster.nodes, cluster.clock, signal);
    const seconds = controls.stopwatch();
    let unsettled: Unsettled | undefined;
    do unsettled = await settle(cluster, resolved.system, 1, signal);
    while (unsettled && seconds() < boundSeconds && !this.#state.has('crash'));
    if (this.#state.has('crash')) return false;
    if (unsettled) interpreter.note(notSettled, unsettled);
    return unsettled === undefined;
  }

  /** Resolves with the seconds until the first round with all signs began. */
  async #untilProgress(): Promise<number | undefined> {
    const { controls, load, host } = this.#session;
    const { progress } = this.#baseline;
    const commands = host.settings.commands.filter(isLoad);
    const seconds = controls.stopwatch();
    const passed = new Set<TestCommand>();
    let seen = new Set<string>();
    for (let attempt = 1; !this.#state.has('crash'); attempt++) {
      const waitedSeconds = seconds();
      const round = await this.#session.measure(() =>
        load.round(commands, roundSecondsMin, this.#hangSeconds),
      );
      for (const { command, failure } of round.results) if (!failure) passed.add(command);
      seen = seen.union(progress.signsIn(round));
      const failing = round.results.findLast(({ command }) => !passed.has(command));
      const lack = progress.whatLacks(round, seen);
      if (passed.size === commands.length && lack === undefined) return waitedSeconds;
      // After a violation, patience would not change the verdict.
      if (this.#state.mustStop()) return undefined;
      if (attempt >= attemptsMin && seconds() >= controls.timings.recoverySecondsMax()) {
        const during = `${Math.round(seconds())} s after healing`;
        if (failing)
          this.#report('command-keeps-failing', failing, `still ${failing.failure} ${during}`);
        else
          this.#report('no-progress', round.results.at(-1)!, `passes, but for ${during} ${lack}`);
        return undefined;
      }
      await controls.wait(pauseSeconds);
    }
    return undefined;
  }

  /** It cannot run again, so the rest of its only run has to show the recovery. */
  async #finishSingleton(settledSeconds: number): Promise<StepRecovery | undefined> {
    const { controls, load } = this.#session;
    const { progress, singleton } = this.#baseline;
    const round = await this.#session.measure(() =>
      load.collect(() => load.drain(this.#hangSeconds)),
    );
    const result = round.results.find(({ command }) => command === singleton);
    const signs = progress.signsIn(round);
    const hasProgress = progress.signs.filter(provesProgress).every((sign) => signs.has(sign));
    if (result === undefined || result.failure !== undefined) {
      controls.miss(
        `${singleton!.name} ${result?.failure ?? 'ended before the cluster recovered'}`,
      );
    } else if (!hasProgress) {
      const lack = progress.whatLacks(round, signs);
      if (round.seconds < roundSecondsMin) controls.miss(`${singleton!.name} ended too soon`);
      else this.#report('no-progress', result, `passes, but after healing ${lack}`);
    }
    return { seconds: Number(settledSeconds.toFixed(3)), nodes: [] };
  }

  /**
   * A check may fail because a replica is still behind, so it is repeated. If it passes then, it
   * may as well have consumed its evidence.
   */
  async #runCheck(check: TestCommand): Promise<boolean> {
    const { controls, load, run } = this.#session;
    const seconds = controls.stopwatch();
    const first = await load.runAlone(check, this.#hangSeconds);
    if (first.failure === undefined) return true;
    let last = first;
    while (last.failure !== undefined && seconds() < run.plan.recoveryBoundSeconds) {
      if (this.#state.mustStop()) return true;
      await controls.wait(Math.max(pauseSeconds, seconds()));
      last = await load.runAlone(check, this.#hangSeconds);
    }
    const doubt = this.#doubtAbout(check, first, last);
    if (doubt === undefined) this.#report('check-failed', first, `${first.failure} after healing`);
    else this.#report('check-undecided', first, `${first.failure} after healing, ${doubt}`);
    return doubt === undefined;
  }

  #doubtAbout(check: TestCommand, first: CommandResult, last: CommandResult): string | undefined {
    const { load, controls } = this.#session;
    if (last.failure === undefined) return 'and then passed; let it wait until the nodes agree';
    if (first.wasKilled) return 'so it has checked nothing';
    // Antithesis runs such a check only if every driver has run to its end.
    if (check.kind === 'finally' && load.hasKilled) return 'but dsp had to kill a driver that hung';
    const isUnrecovered = this.#baseline.singleton && controls.record.missed !== undefined;
    return isUnrecovered ? `but ${controls.record.missed}` : undefined;
  }

  #judgeAssertions(result: CommandResult): void {
    const { runner } = this.#session.host;
    const report = failedReportOf(result);
    if (report) {
      const { condition: _condition, isGoal: _isGoal, ...assertion } = report;
      const { summary } = assertionFinding(assertion, []);
      this.#record('command-assertion', result, summary, assertion);
    } else if (result.violatingLine !== undefined) {
      const line = shortened(redactor().text(result.violatingLine.trim()), 200);
      this.#report('command-assertion', result, `printed "${line}"`);
    } else if (result.hasDamagedReport && !result.wasKilled) {
      this.#report('check-undecided', result, 'wrote a line of assertions that dsp cannot read');
    } else if (result.failure !== undefined && !this.#reported.has(result.command.name)) {
      this.#reported.add(result.command.name);
      runner.keepOutput(result, false);
    }
  }

  #report(type: CommandProblemType, result: CommandResult, predicate: string): void {
    this.#record(type, result, `${result.command.name} ${predicate}`);
  }

  #record(
    type: CommandProblemType,
    result: CommandResult,
    summary: string,
    assertion?: CommandProblem['assertion'],
  ): void {
    const { run, host, controls } = this.#session;
    const { name: command } = result.command;
    const key = `${type} ${assertion?.message ?? command}`;
    if (this.#reported.has(key) || controls.environment.signal.aborted) return;
    this.#reported.add(key);
    const lines = result.lines.slice(-quotedLinesMax).map((line) => shortened(line.trim(), 200));
    const log = host.runner.keepOutput(result, true);
    const problem = { type, command, summary, lines, log, fromNs: this.#fromNs };
    run.interpreter.note(commandProblem, { ...problem, ...present({ assertion }) });
    if (violationKinds[type] === undefined) return;
    // What a check has found is still there in the next step.
    this.#state.noteViolation(type === 'command-assertion' ? undefined : type);
    run.loadWatch?.report({ checker: commandChecker, type, summary });
  }
}
