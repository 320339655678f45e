/**
 * How a simulated program ends: by `process.exit`, or by an error that nothing catches. The
 * listeners of `process` are called as Node.js calls them.
 */
import type { EventEmitter } from 'node:events';
import { inspect } from 'node:util';
import { DspError } from '../../core/errors.ts';
import type { OnUncaught } from '../process/node-process.ts';
import { userPlace } from './stack-traces.ts';

/** Thrown by `process.exit`, which never returns. The node is dead then, so nothing handles it. */
export class Exited extends Error {
  override readonly name = 'Exited';
}

/** Ends the run if the program does not catch it: what it wanted is not simulated. */
class UncaughtRefusal extends Error {
  readonly code = 'ERR_DLOPEN_FAILED';
  readonly what: string;

  constructor(what: string) {
    super(`${what} is not simulated`);
    this.what = what;
  }
}

/**
 * Many packages catch this, and use code in JavaScript instead. `file` is the add-on or loads it.
 */
export function nativeAddOn(file: string): never {
  const name = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? file;
  const place = userPlace().replace(/^ in [^,]+(, called)?/, '');
  throw new UncaughtRefusal(`the native add-on of ${name}${place && `, loaded${place},`}`);
}

interface EndingProcess extends EventEmitter {
  exitCode: unknown;
}

interface EndingSpec {
  readonly log: (line: string) => void;
  /** Ends the node. */
  readonly exit: (status: number) => void;
  /** Ends the run. */
  readonly refuse: (what: string) => void;
}

/** The status of a program whose `uncaughtException` listener throws. */
const listenerFailed = 7;

export function endingOf(process: EndingProcess, { log, exit, refuse }: EndingSpec) {
  let isExiting = false;
  const exitWith = (status: number): void => {
    process.exitCode = status;
    if (!isExiting) {
      isExiting = true;
      process.emit('exit', status);
    }
    // A listener may have changed it.
    exit(Number(process.exitCode));
  };
  const fail = (error: unknown, status: number): void => {
    for (const line of `Uncaught ${inspect(error)}`.split('\n')) log(line);
    exitWith(status);
  };
  const uncaught: OnUncaught = (thrown, rejected) => {
    // The run ends with this error, and the program can do nothing about it.
    if (thrown instanceof DspError || thrown instanceof Exited) return;
    if (thrown instanceof UncaughtRefusal) return refuse(thrown.what);
    try {
      if (rejected !== undefined && process.emit('unhandledRejection', thrown, rejected)) return;
      const origin = rejected === undefined ? 'uncaughtException' : 'unhandledRejection';
      const error = rejected === undefined || thrown instanceof Error ? thrown : wrapped(thrown);
      process.emit('uncaughtExceptionMonitor', error, origin);
      if (!process.emit('uncaughtException', error, origin)) fail(error, 1);
    } catch (error) {
      if (!(error instanceof Exited)) fail(error, listenerFailed);
    }
  };
  return {
    exit: (status?: unknown): never => {
      exitWith(Number(status ?? process.exitCode ?? 0));
      throw new Exited('process.exit');
    },
    uncaught,
  };
}

/** Node.js reports a rejection's reason that is not an error in this way. */
const wrapped = (reason: unknown): Error =>
  Object.assign(
    new Error(`a promise was rejected with ${inspect(reason)}, and nothing handles that`),
    { code: 'ERR_UNHANDLED_REJECTION' },
  );
