/** A script that runs under strace in a closed sandbox, and sees no process but its own. */
import type { ChildProcess } from 'node:child_process';
import { closeSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import type { Variables } from '../../core/host/confinement.ts';
import { readLines } from '../../core/host/output-lines.ts';
import { startUserProgram } from '../../core/host/user-program.ts';
import type { ObservedServer } from '../../core/model/observed-start.ts';
import { cpuSecondsOfTree, groupMembersOf, signalAll } from '../supervisor/group.ts';
import { procFile } from '../supervisor/process-table.ts';
import type { ClosedSandbox } from '../test-sandbox/closed-sandbox.ts';
import { keepLine } from './last-lines.ts';
import { openSocketsOf, serversAmong } from './servers.ts';
import { StartLog } from './start-log.ts';
import { traceOptions, TraceParser } from './trace-format.ts';

/** Input stays open and empty: at its end, a script that waits for a key would stop its cluster. */
const withOpenInput = ['sh', '-c', 'mkfifo "$0" && exec "$@" <>"$0"'];

export class TracedScript implements Disposable {
  readonly log: StartLog;
  readonly lastLines: string[] = [];
  /** The script and all that it has started have ended. */
  hasEnded = false;
  readonly #child: ChildProcess;
  readonly #trace: number;
  readonly #buffer = Buffer.alloc(2 ** 20);
  readonly #parser = new TraceParser();

  constructor(
    command: readonly string[],
    folder: string,
    environment: Variables,
    { supervisor, withOwnProcesses }: ClosedSandbox,
  ) {
    const path = join(supervisor.temporaryFolder, 'trace');
    this.log = new StartLog(folder);
    this.#trace = openSync(path, 'w+', 0o600);
    this.#child = startUserProgram({
      command: [
        ...withOpenInput,
        join(supervisor.temporaryFolder, 'input'),
        'strace',
        ...traceOptions(path),
        '--',
        ...command,
      ],
      environment,
      confinement: withOwnProcesses,
      lifetime: { supervisor, name: 'the start script', hasDurableTag: true },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const output of [this.#child.stdout!, this.#child.stderr!])
      void readLines(output, (line) => keepLine(this.lastLines, line));
    this.#child.on('error', ({ message }) => keepLine(this.lastLines, message));
    this.#child.on('close', () => (this.hasEnded = true));
  }

  /** Adds the new lines of the trace to the log. */
  catchUp(): void {
    for (let count = this.#buffer.length; count === this.#buffer.length;) {
      count = readSync(this.#trace, this.#buffer);
      for (const line of this.#parser.parse(this.#buffer.toString('latin1', 0, count)))
        this.log.add(line);
    }
  }

  servers(): ObservedServer[] {
    return this.hasEnded ? [] : serversAmong(this.log.runs, openSocketsOf(this.#child.pid!));
  }

  cpuSeconds(): number {
    return this.hasEnded ? 0 : cpuSecondsOfTree(this.#child.pid!);
  }

  /** `pids` are those of the sandbox. */
  signal(pids: readonly number[], signal: NodeJS.Signals): void {
    if (this.hasEnded) return;
    const ownDepth = nestedPidsOf(process.pid).length;
    const isMeant = (pid: number): boolean => pids.includes(nestedPidsOf(pid)[ownDepth] ?? 0);
    signalAll(() => groupMembersOf(this.#child.pid!).filter(isMeant), signal);
  }

  [Symbol.dispose](): void {
    closeSync(this.#trace);
  }
}

/** The pid of a process in each namespace, from the outermost. */
const nestedPidsOf = (pid: number): number[] =>
  (/^NSpid:\t(.*)$/m.exec(procFile(pid, 'status'))?.[1] ?? '').split('\t').map(Number);
