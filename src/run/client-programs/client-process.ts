/**
 * One process of a client program, which is a client that the user has written in any language
 * (docs/guides/client-programs.md). Requests go to its stdin, and results come from its stdout in
 * the same order, unless the process is shared. After a protocol error, further output is
 * ignored.
 */
import type { ChildProcess } from 'node:child_process';
import { closeSync, mkdirSync, openSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { environmentError, type DspError } from '../../core/errors.ts';
import type { Confinement } from '../../core/host/confinement.ts';
import { startUserProgram } from '../../core/host/user-program.ts';
import type { CallReturnType } from '../../core/seams/calls.ts';
import { shortened, visibleLine } from '../../core/text/visible-text.ts';
import { errorLine } from '../../runtimes/error-line.ts';
import { signalNode } from '../../runtimes/supervisor/group.ts';
import type { Supervisor } from '../../runtimes/supervisor/supervisor.ts';
import { writableLog } from '../../store/raw-logs.ts';
import { readResult, type Request, type Result, resultFieldsIn } from './protocol.ts';

export interface ProcessSpec {
  readonly command: readonly string[];
  readonly workingFolder: string;
  readonly confinement: Confinement;
  /** Holds its `stderr.log`; removed if the log stays empty. */
  readonly folder: string;
  readonly nodes: readonly string[];
  /** Tracks the run's processes, so that none outlives the run. */
  readonly supervisor: Supervisor;
  readonly onError: (error: DspError) => void;
}

interface Pending extends Request {
  readonly onResult: (result: Result) => void;
}

const lineLengthMax = 64 * 2 ** 20;
/** How long to wait for the exit after stdout has ended, or the reverse. One may never come. */
const exitAndCloseGapMsMax = 1000;
const protocolHint = 'docs/guides/client-programs.md describes the protocol';

export class ClientProcess {
  /** Resolves when the process and its descendants have ended. */
  readonly ended: Promise<void>;
  readonly #spec: ProcessSpec;
  readonly #child: ChildProcess;
  /** The requests without a result by their id, oldest first. */
  readonly #pending = new Map<unknown, Pending>();
  #isShared = false;
  #lastId = 0;
  #lastRequestLine = '';
  /** Output after the last newline. */
  #partialLine = '';
  /** Set once the process has failed or been asked to end; its output and exit are then ignored. */
  #isRetired = false;
  #hasExited = false;

  constructor(spec: ProcessSpec) {
    this.#spec = spec;
    const child = (this.#child = spawnClient(spec));
    const { promise, resolve } = Promise.withResolvers<void>();
    this.ended = promise;
    child.on('error', (error) => {
      this.#reportUnstarted(error.message);
      resolve();
    });
    // The exit handler reports a more useful error than a failed write.
    child.stdin?.on('error', () => {});
    if (child.pid === undefined) return;
    child.stdout!.setEncoding('utf8').on('data', (chunk: string) => this.#read(chunk));
    this.#watchEnd(resolve);
  }

  /** Whether it has offered to serve many sessions at a time. */
  get isShared(): boolean {
    return this.#isShared;
  }

  /** The oldest request without a result, for messages. */
  get pendingRequest(): string {
    return quoted(this.#oldest?.line ?? '');
  }

  /** `fields` is JSON without its braces. `onResult` is never called if the process ends first. */
  send(
    call: string,
    fields: string,
    onResult: Pending['onResult'],
    returns?: CallReturnType,
  ): void {
    const id = ++this.#lastId;
    const line = `{"id":${id},"call":${JSON.stringify(call)},${fields}}`;
    this.#lastRequestLine = line;
    this.#pending.set(id, { id, call, line, returns, onResult });
    this.#child.stdin?.write(`${line}\n`);
  }

  /** Reports that the program did not respond within its startup timeout. */
  reportTimeout(ms: number): void {
    const wrote =
      this.#partialLine === '' ? '' : `, and wrote ${quoted(this.#partialLine)} without a newline`;
    this.#fail(
      `did not respond to ${this.pendingRequest} within ${ms} ms${wrote}: expected the line {"id":${this.#oldest?.id},"type":"ok"}`,
      'flush stdout after each line; if the program needs longer to start, raise --ready-timeout-ms',
    );
  }

  /** Reports that a shared process did not respond to a probe. */
  reportBlocked(ms: number): void {
    this.#fail(
      `did not respond to the close of an unused session within ${ms} ms, while ${this.pendingRequest} was open: expected it to serve other sessions during a call`,
      'give each session its own thread, or remove "shared" from the result of init',
    );
  }

  /** Reports a result that is well-formed and cannot be accepted. */
  reportBadResult(call: string, result: Result, expected: string): void {
    this.#fail(`responded to ${call} with ${quoted(JSON.stringify(result))}: expected ${expected}`);
  }

  /** Closes its stdin, and kills it if it is still there after `graceMs`. */
  end(graceMs: number): Promise<void> {
    this.#isRetired = true;
    this.#child.stdin?.end();
    const timer = setTimeout(() => this.#kill(), graceMs);
    return this.ended.finally(() => clearTimeout(timer));
  }

  get #oldest(): Pending | undefined {
    return this.#pending.values().next().value;
  }

  #kill(): void {
    if (!this.#hasExited && this.#child.pid !== undefined) signalNode(this.#child.pid, 'SIGKILL');
  }

  /** Splits stdout into lines, and handles each complete one. */
  #read(chunk: string): void {
    let from = 0;
    for (let to; !this.#isRetired && (to = chunk.indexOf('\n', from)) >= 0; from = to + 1) {
      const line = this.#partialLine + chunk.slice(from, to);
      this.#partialLine = '';
      if (line.trim() !== '') this.#handleLine(line);
    }
    if (this.#isRetired) return;
    this.#partialLine += chunk.slice(from);
    if (this.#partialLine.length > lineLengthMax)
      this.#fail(`wrote ${quoted(this.#partialLine)}: expected a newline within 64 MB`);
  }

  #handleLine(line: string): void {
    const fields = resultFieldsIn(line);
    const request = this.#isShared ? this.#pending.get(fields?.['id']) : this.#oldest;
    const hasUnknownId = this.#isShared && fields !== undefined && request === undefined;
    // A string instead of a result describes what was expected.
    const result = hasUnknownId
      ? 'the "id" of a request that has had no result yet'
      : readResult(line, request, this.#spec.nodes, fields);
    if (typeof result !== 'string') {
      this.#isShared ||= result.shared === true;
      this.#pending.delete(request!.id);
      return request!.onResult(result);
    }
    const inReply = request === undefined ? '' : ` in reply to ${quoted(request.line)}`;
    this.#fail(`wrote ${quoted(line)}${inReply}: expected ${result}`);
  }

  /**
   * Calls `onEnd` once the process has exited and its stdout has closed. If only one of the two
   * happens, a timer closes the pipe or reports the error.
   */
  #watchEnd(onEnd: () => void): void {
    const child = this.#child;
    let timer: NodeJS.Timeout | undefined;
    const restartTimer = () => {
      clearTimeout(timer);
      timer = setTimeout(() => {
        if (this.#hasExited) child.stdout!.destroy();
        else this.#fail('closed its stdout: expected it to respond until stdin ends');
      }, exitAndCloseGapMsMax);
    };
    child.stdout!.once('end', restartTimer);
    child.once('exit', () => {
      // A launcher, such as a shell or `go run`, may leave the client behind.
      this.#kill();
      this.#hasExited = true;
      restartTimer();
    });
    child.once('close', (code, signal) => {
      clearTimeout(timer);
      this.#reportExit(code, signal);
      const { folder } = this.#spec;
      if (statSync(logPath(folder), { throwIfNoEntry: false })?.size === 0)
        rmSync(folder, { recursive: true, force: true });
      onEnd();
    });
  }

  #reportUnstarted(why: string): void {
    this.#fail(`cannot be started: ${why}`, 'if it is a script, check its #! line');
  }

  #reportExit(code: number | null, signal: NodeJS.Signals | null): void {
    if (this.#isRetired) return;
    const { folder } = this.#spec;
    const loggedError = errorLine(folder, { stderr: 0, stdout: 0 });
    // These are a shell's statuses for a program that it cannot execute.
    if ((code === 126 || code === 127) && this.#oldest?.call === 'init' && loggedError)
      return this.#reportUnstarted(quoted(loggedError));
    const exitDescription =
      signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
    const [when, expected] =
      this.#pending.size > 0
        ? [`before it responded to ${this.pendingRequest}`, 'a result']
        : [`after it responded to ${quoted(this.#lastRequestLine)}`, 'it to run until stdin ends'];
    const logSuffix = loggedError === undefined ? '' : `, after logging "${quoted(loggedError)}"`;
    this.#fail(
      `${exitDescription} ${when}${logSuffix}: expected ${expected}`,
      loggedError === undefined ? protocolHint : `its stderr is in ${join(folder, 'stderr.log')}`,
    );
  }

  #fail(problem: string, hint = protocolHint): void {
    if (this.#isRetired) return;
    this.#isRetired = true;
    const name = shortened(visibleLine(this.#spec.command.join(' ')), 60);
    this.#spec.onError(environmentError(`the client \`${name}\` ${problem}`, hint));
  }
}

const logPath = (folder: string): string => writableLog(join(folder, 'stderr.log'));

const quoted = (line: string): string => visibleLine(shortened(line.trim(), 200));

function spawnClient(spec: ProcessSpec): ChildProcess {
  const { command, workingFolder, confinement, folder, supervisor } = spec;
  mkdirSync(folder, { recursive: true });
  const log = openSync(logPath(folder), 'w');
  try {
    return startUserProgram({
      command,
      workingFolder,
      // Redirect temporary files to a folder of the run, because a killed `go run` cannot remove
      // its own.
      environment: { ...process.env, TMPDIR: supervisor.temporaryFolder },
      confinement,
      lifetime: { supervisor, name: 'client' },
      stdio: ['pipe', 'pipe', log],
    });
  } finally {
    closeSync(log);
  }
}
