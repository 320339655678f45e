/** Writes what went wrong with the commands to the history, once for each step. */
import { assertionFinding } from '../../../checkers/assertions.ts';
import { present } from '../../core/data/present.ts';
import { gradeOf } from '../../core/findings/grades.ts';
import {
  commandChecker,
  commandProblem,
  type CommandProblem,
  type CommandProblemType,
  problemEvidence,
} from '../../core/model/command-load.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { redactor } from '../../redaction/current.ts';
import type { SweepState } from '../state.ts';
import { type CommandResult, failedReportOf, hasFailedAssertion } from './runner.ts';
import type { CommandSession } from './session.ts';
import type { TestCommand } from './template.ts';

const quotedLinesMax = 4;

export class CommandProblems {
  readonly #session: CommandSession;
  readonly #state: SweepState;
  /** What has been reported in this step. */
  readonly #reported = new Set<string>();
  #fromNs = 0;
  #isOutOfTurn = false;

  constructor(session: CommandSession, state: SweepState) {
    this.#session = session;
    this.#state = state;
  }

  beginStep(): void {
    const { cluster, originNs } = this.#session.run;
    this.#reported.clear();
    this.#fromNs = cluster.clock.now() - originNs;
  }

  /** From now on, a failed assertion of any run is a violation. */
  watchAssertions(): void {
    this.#session.load.listeners.add((result) => {
      if (!this.#isOutOfTurn) this.#judgeAssertions(result);
    });
  }

  /**
   * Runs a command where Antithesis would not, so that a failed assertion proves no more than an
   * exit status does. The load must be idle.
   */
  async runOutOfTurn(command: TestCommand, secondsMax: number): Promise<CommandResult> {
    this.#isOutOfTurn = true;
    const result = await this.#session.load.runAlone(command, secondsMax);
    this.#isOutOfTurn = false;
    const isWrong = hasFailedAssertion(result) || result.hasDamagedReport;
    return isWrong ? { ...result, failure: result.failure ?? 'failed an assertion' } : result;
  }

  report(type: CommandProblemType, result: CommandResult, predicate: string): void {
    this.#record(type, result, `${result.command.name} ${predicate}`);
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
      this.report('command-assertion', result, `printed "${line}"`);
    } else if (result.hasDamagedReport && !result.wasKilled) {
      this.report('check-undecided', result, 'wrote a line of assertions that dsp cannot read');
    } else if (result.failure !== undefined && !this.#reported.has(result.command.name)) {
      this.#reported.add(result.command.name);
      runner.keepOutput(result, false);
    }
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
    if (gradeOf(problemEvidence[type]).kind === 'note') return;
    // What a check has found is still there in the next step.
    this.#state.noteViolation(type === 'command-assertion' ? undefined : type);
    run.loadWatch?.report({ checker: commandChecker, type, summary });
  }
}
