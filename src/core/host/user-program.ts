/**
 * The only module that starts a user's program on this host: nodes, init scripts, image builds,
 * client programs, fault commands and the test command (ADR 3). Neither the confinement nor the
 * lifetime has a default, so a new kind of program cannot lack a guard by omission.
 * `test/user-programs.test.ts` lists the other files that may start a process.
 */
import type { ChildProcess, StdioOptions } from 'node:child_process';
import type { Confinement, Invocation } from './confinement.ts';
import { runSync, startChild } from './processes.ts';
import { programKinds } from './program-kinds.ts';
import { noSignalScope, signalScopeOf } from './signal-scope.ts';

export interface UserProgram extends Invocation {
  readonly confinement: Confinement;
  readonly lifetime: Lifetime;
  readonly stdio: StdioOptions;
  /** A command prefix that runs outside the confinement, such as the clock tracer's. */
  readonly launcher?: readonly string[];
}

/** What ends the program if dsp does not. */
export type Lifetime =
  | Reaped
  /** It cleans up and exits when its stdin closes, which SIGKILL would prevent. */
  | 'until-stdin-closes'
  /** An installed tool that finishes soon, such as `initdb`. */
  | 'short'
  /** It stays in dsp's process group, so that it can prompt on the terminal. */
  | 'foreground'
  /** It may restart a server of a running cluster, which must survive the run. */
  | 'beyond-the-run';

/** The reaper ends the program and its daemons, even after `kill -9` of dsp. */
interface Reaped {
  readonly supervisor: ProgramSupervisor;
  /** For the run's record, such as `n1`. */
  readonly name: string;
  /**
   * Also finds daemons that clear their environment. That takes a wrapper, so a missing program
   * shows as exit status 127 instead of an `error` event.
   */
  readonly hasDurableTag?: boolean;
}

export interface ProgramSupervisor {
  /** Reports that a process that leads its own group has been started. */
  started(pid: number, what: string): void;
  ended(pid: number): void;
  /** How to start a process so that all its descendants carry the tag of `what`. */
  tagging(what: string, isDurable: boolean): Tagging;
}

interface Tagging {
  readonly prefix: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
}

/**
 * Throws if the confinement refuses the program. Except in the foreground, the program leads a new
 * process group, which can be killed as a whole and does not get the terminal's Ctrl-C.
 */
export function startUserProgram(program: UserProgram): ChildProcess {
  const { lifetime } = program;
  const { file, args, options } = guardedCall(program);
  const child = startChild(file, args, {
    ...options,
    cwd: options.cwd ?? process.cwd(),
    detached: lifetime !== 'foreground',
  });
  const { pid } = child;
  if (pid !== undefined && typeof lifetime === 'object') {
    lifetime.supervisor.started(pid, lifetime.name);
    child.once('exit', () => lifetime.supervisor.ended(pid));
  }
  return child;
}

/** The blocking form of `startUserProgram`, for when dsp exits and only synchronous code runs. */
export function runUserProgramAtExit(
  program: UserProgram & { readonly lifetime: 'beyond-the-run' },
  timeoutMs: number,
): void {
  const { file, args, options } = guardedCall(program);
  runSync(file, args, { ...options, timeout: timeoutMs, killSignal: 'SIGKILL' });
}

function guardedCall(program: UserProgram) {
  const { confinement, lifetime, launcher = [] } = program;
  if (typeof confinement.variables === 'function') confinement.variables(program);
  const tagging: Tagging =
    typeof lifetime === 'object'
      ? lifetime.supervisor.tagging(lifetime.name, lifetime.hasDurableTag === true)
      : { prefix: [], variables: {} };
  const isScoped = programKinds[confinement.kind].signals === 'descendants';
  const scope = isScoped ? signalScopeOf(program) : noSignalScope;
  const [file, ...args] = [
    ...launcher,
    ...tagging.prefix,
    ...confinement.network,
    ...confinement.mounts,
    ...scope.prefix,
    ...program.command,
  ];
  const env = { ...program.environment, ...tagging.variables, ...scope.variables };
  return { file: file!, args, options: { env, cwd: program.workingFolder, stdio: program.stdio } };
}
