/** Runs one command in the sandbox, and collects its output and its assertions. */
import { once } from 'node:events';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { messageOf } from '../../core/errors.ts';
import { readLines } from '../../core/host/output-lines.ts';
import { startUserProgram } from '../../core/host/user-program.ts';
import { type AssertionReport, isViolation } from '../../core/model/assertions.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { redactor } from '../../redaction/current.ts';
import { NodeOutput, outputName, outputVariables } from '../../runtimes/assertions/node-output.ts';
import { readLine } from '../../runtimes/assertions/read-line.ts';
import { signalNode } from '../../runtimes/supervisor/group.ts';
import type { ClosedSandbox } from '../../runtimes/test-sandbox/closed-sandbox.ts';
import { runFiles } from '../../store/run-folder.ts';
import type { Replies } from './replies.ts';
import type { CommandSettings } from './settings.ts';
import type { TestCommand } from './template.ts';

export interface CommandResult {
  readonly command: TestCommand;
  /** The node that its variables named. It may have used others. */
  readonly node: NodeId;
  /** Such as `failed with exit status 1`; undefined if it passed. */
  readonly failure: string | undefined;
  readonly wasKilled: boolean;
  readonly seconds: number;
  /** The end of its output, redacted. */
  readonly lines: readonly string[];
  readonly showsProgress: boolean;
  /** The first line that matches the user's pattern of an assertion. */
  readonly violatingLine: string | undefined;
  readonly reports: readonly AssertionReport[];
  /** A line of its assertions could not be read, and may have been a violation. */
  readonly hasDamagedReport: boolean;
  /** What the nodes replied while it ran. */
  readonly replies: Replies;
}

export interface CommandTarget {
  readonly node: NodeId;
  readonly variables: Readonly<Record<string, string>>;
}

const linesMax = 200;
/** A daemon that the command has started may keep its output open. */
const outputWaitMs = 200;
const killGraceMs = 2000;
const logsMax = 200;

export class CommandRunner {
  readonly #sandbox: ClosedSandbox;
  readonly #settings: CommandSettings;
  readonly #runFolder: string;
  #runs = 0;
  #logs = 0;

  constructor(sandbox: ClosedSandbox, settings: CommandSettings, runFolder: string) {
    this.#sandbox = sandbox;
    this.#settings = settings;
    this.#runFolder = runFolder;
  }

  /** `stop` kills the command, as its timeout does. */
  async run(
    command: TestCommand,
    { node, variables }: CommandTarget,
    stop: AbortSignal,
  ): Promise<Omit<CommandResult, 'replies'>> {
    const { progress, assertion, timeoutSeconds } = this.#settings;
    const began = performance.now();
    const lines: string[] = [];
    const seen = { showsProgress: false, violatingLine: undefined as string | undefined };
    const onLine = (raw: string): void => {
      const line = stripVTControlCharacters(raw).split('\r').findLast(Boolean)?.trimEnd();
      if (!line) return;
      seen.showsProgress ||= progress?.test(line) === true;
      if (assertion?.test(line)) seen.violatingLine ??= line;
      if (lines.push(line) > 2 * linesMax) lines.splice(0, linesMax);
    };
    const output = this.#openAssertions(command);
    const until = AbortSignal.any([stop, AbortSignal.timeout(timeoutSeconds * 1000)]);
    const failure = await this.#execute(
      command,
      { ...output.variables, ...variables },
      until,
      onLine,
    );
    // A command that has run out of room has not found a bug.
    const { files } = this.#sandbox;
    if (failure !== undefined) await files.check();
    files.full.throwIfAborted();
    return {
      command,
      node,
      failure,
      wasKilled: failure !== undefined && until.aborted,
      seconds: (performance.now() - began) / 1000,
      get lines() {
        return redactor().text(lines.slice(-linesMax).join('\n')).split('\n').filter(Boolean);
      },
      ...seen,
      ...output.close(),
    };
  }

  /** Returns the file's path in the run's folder. Past a limit, only evidence is kept. */
  keepOutput({ command, failure, lines }: CommandResult, isEvidence: boolean): string | undefined {
    if (this.#logs >= logsMax && !isEvidence) return undefined;
    const path = join(runFiles.commands, `${(this.#logs += 1)}-${command.name}.log`);
    mkdirSync(join(this.#runFolder, runFiles.commands), { recursive: true });
    const text = [...lines, `dsp: it ${failure ?? 'passed'}`, ''].join('\n');
    writeFileSync(join(this.#runFolder, path), text);
    return path;
  }

  async #execute(
    { words }: TestCommand,
    variables: Readonly<Record<string, string>>,
    until: AbortSignal,
    onLine: (line: string) => void,
  ): Promise<string | undefined> {
    const { confinement, supervisor } = this.#sandbox;
    const child = startUserProgram({
      command: words,
      // No proxy of the shell can be reached from the sandbox.
      environment: { ...process.env, no_proxy: '*', NO_PROXY: '*', ...variables },
      confinement,
      lifetime: { supervisor, name: 'the commands', hasDurableTag: true },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    try {
      await once(child, 'spawn');
    } catch (cause) {
      return `could not be started: ${messageOf(cause)}`;
    }
    const read = Promise.all([child.stdout!, child.stderr!].map((each) => readLines(each, onLine)));
    const exited = once(child, 'exit');
    const isKilled = await once(child, 'exit', { signal: until }).then(
      () => false,
      () => true,
    );
    if (isKilled) {
      signalNode(child.pid!, 'SIGTERM');
      // dsp's own launcher exits at once, but the command keeps the output open until it ends.
      await Promise.race([read, wait(killGraceMs, undefined, { ref: false })]);
      signalNode(child.pid!, 'SIGKILL');
      await exited;
    }
    await Promise.race([read, wait(outputWaitMs, undefined, { ref: false })]);
    if (isKilled) return 'did not end';
    if (child.exitCode === null) return `was ended by ${child.signalCode}`;
    return child.exitCode === 0 ? undefined : `failed with exit status ${child.exitCode}`;
  }

  /** Each run has its own file, because an SDK reports each assertion only once per process. */
  #openAssertions({ name }: TestCommand) {
    const folder = join(this.#sandbox.supervisor.temporaryFolder, `run-${(this.#runs += 1)}`);
    mkdirSync(folder);
    // Programs without an SDK append to this file of the folder.
    symlinkSync(outputName, join(folder, 'sdk.jsonl'));
    const reports = new Map<string, AssertionReport>();
    let hasDamagedReport = false;
    const output = new NodeOutput(folder, 1, (text) => {
      const line = readLine(text, name);
      hasDamagedReport ||= line === 'damaged';
      if (typeof line === 'string' || !('report' in line)) return;
      const { kind, message, condition } = line.report;
      const key = `${kind} ${condition} ${message}`;
      if (!reports.has(key)) reports.set(key, line.report);
    });
    return {
      variables: { ...outputVariables(folder), ANTITHESIS_OUTPUT_DIR: folder },
      close() {
        output.close();
        rmSync(folder, { recursive: true, force: true });
        return { reports: [...reports.values()], hasDamagedReport };
      },
    };
  }
}

/** The first assertion of the run that was false, or that was reached and must not be. */
export const failedReportOf = ({ reports }: CommandResult): AssertionReport | undefined =>
  reports.find(isViolation);

export const hasFailedAssertion = (result: CommandResult): boolean =>
  failedReportOf(result) !== undefined || result.violatingLine !== undefined;
