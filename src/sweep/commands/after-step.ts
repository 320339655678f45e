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
import { Attempts } from './attempts.ts';
import { type Baseline, roundSecondsMin } from './calm.ts';
import { provesProgress } from './progress.ts';
import { type CommandResult, failedReportOf } from './runner.ts';
import type { CommandSession } from './session.ts';
import { isCheck, isLoad, type TestCommand } from './template.ts';

/** A slow command gets this many rounds, however long they take. */
const attemptsMin = 3;
/** Rounds go on for this long if a command has not yet been directed at every node. */
const everyNodeSeconds = 5;
const pauseSeconds = 0.5;
const quotedLinesMax = 4;

export class CommandJudge {
  readonly #session: CommandSession;
  readonly #state: SweepState;
  readonly #baseline: Baseline;
  /** What has been reported in this step. */
  readonly #reported = new Set<string>();
  #fromNs = 0;
  #singletonResult: CommandResult | undefined;

  constructor(session: CommandSession, state: SweepState, baseline: Baseline) {
    this.#session = session;
    this.#state = state;
    this.#baseline = baseline;
    session.load.listeners.add((result) => {
      if (result.command.name === baseline.singleton?.name) this.#singletonResult = result;
      this.#judgeAssertions(result);
    });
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
    if (!(await this.#untilSettled())) {
      // A command may wait for a dead node without end.
      await load.drain(0);
      return undefined;
    }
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
    const { controls, load, host, nodes } = this.#session;
    const { progress } = this.#baseline;
    const commands = host.settings.commands.filter(isLoad);
    const seconds = controls.stopwatch();
    const attempts = new Attempts<CommandResult>();
    let seen = new Set<string>();
    let recoveredSeconds: number | undefined;
    for (let count = 1; !this.#state.has('crash'); count++) {
      const waitedSeconds = seconds();
      const round = await this.#session.measure(() =>
        load.round(commands, roundSecondsMin, this.#hangSeconds),
      );
      for (const result of round.results) attempts.add(result);
      seen = seen.union(progress.signsIn(round));
      const { failing } = attempts;
      const lack = progress.whatLacks(round, seen);
      const nodesPassed = Math.min(...commands.map((each) => attempts.nodesPassed(each, nodes)));
      if (failing.length === 0 && nodesPassed > 0 && lack === undefined) {
        recoveredSeconds ??= waitedSeconds;
        const isEnough = nodesPassed === nodes.length || seconds() >= everyNodeSeconds;
        if (isEnough) return recoveredSeconds;
        continue;
      }
      recoveredSeconds = undefined;
      // After a violation, patience would not change the verdict.
      if (this.#state.mustStop()) return undefined;
      const isLate = seconds() >= controls.timings.recoverySecondsMax();
      if (isLate && (failing.length || count) >= attemptsMin) {
        const during = `${Math.round(seconds())} s after healing`;
        const last = failing.at(-1);
        if (last === undefined)
          this.#report('no-progress', round.results.at(-1)!, `passes, but for ${during} ${lack}`);
        else {
          const where = attempts.nodesPassed(last.command, nodes) > 0 ? ` for ${last.node}` : '';
          this.#report('command-keeps-failing', last, `still ${last.failure}${where} ${during}`);
        }
        return undefined;
      }
      await controls.wait(pauseSeconds);
    }
    return undefined;
  }

  /** It cannot run again, so the rest of its only run has to show the recovery. */
  async #finishSingleton(settledSeconds: number): Promise<StepRecovery | undefined> {
    const { load } = this.#session;
    const { progress } = this.#baseline;
    const hasEnded = this.#singletonResult !== undefined;
    const round = await this.#session.measure(() =>
      load.collect(() => load.drain(this.#hangSeconds)),
    );
    const result = this.#singletonResult!;
    const signs = progress.signsIn(round);
    const hasProgress = progress.signs.filter(provesProgress).every((sign) => signs.has(sign));
    if (hasEnded || result.failure !== undefined) {
      const ending = result.failure ?? 'ended before the cluster recovered';
      this.#report(
        'no-progress',
        result,
        `${ending}, and cannot run again to show the recovery; let it outlast the fault`,
      );
    } else if (!hasProgress) {
      const lack = progress.whatLacks(round, signs);
      this.#report('no-progress', result, `passes, but after healing ${lack}`);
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
    if (last.failure === undefined) return 'and then passed; let it wait until the nodes agree';
    if (first.wasKilled) return 'so it has checked nothing';
    // Antithesis runs such a check only if every driver has run to its end.
    if (check.kind !== 'finally') return undefined;
    if (this.#session.load.hasKilled) return 'but dsp had to kill a driver that hung';
    return this.#singletonResult?.failure && 'but so did the singleton driver';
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
