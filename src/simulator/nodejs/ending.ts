/**
 * Implements the ways in which a simulated program ends: `process.exit`, and uncaught errors. The
 * listeners of `process` are called as Node.js calls them.
 */
import type { EventEmitter } from 'node:events';
import { inspect } from 'node:util';
import { DspError } from '../../core/errors.ts';
import { notSimulated } from './refusal-error.ts';
import type { OnUncaught } from '../process/node-process.ts';

/** Thrown by `process.exit`, which never returns. The node is dead then, so nothing handles it. */
export class Exited extends Error {
  override readonly name = 'Exited';
}

interface EndingProcess extends EventEmitter {
  exitCode: unknown;
}

interface EndingSpec {
  readonly log: (line: string) => void;
  /** Ends the node. */
  readonly exit: (status: number) => void;
  /** Ends the run, because the program needs a feature that is not simulated. */
  readonly refuse: (feature: string) => void;
  /** Describes the native add-ons that the program failed to load, as they are not simulated. */
  readonly refusedAddOns: () => readonly string[];
}

/** The status of a program whose `uncaughtException` listener throws. */
const listenerFailedStatus = 7;
/** How deeply nested errors are searched for the message of a refused add-on. */
const causesMax = 10;

/** The run or the node has already ended with this error, so the program cannot handle it. */
const isFinal = (error: unknown): boolean => error instanceof DspError || error instanceof Exited;

/** Returns the program's `process.exit`, and the handler for its uncaught errors. */
export function endingOf(process: EndingProcess, spec: EndingSpec) {
  const { log, exit, refuse, refusedAddOns } = spec;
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
  /** Handles an uncaught exception, or an unhandled rejection of the promise `rejected`. */
  const handle: OnUncaught = (thrown, rejected) => {
    if (isFinal(thrown)) return;
    // An uncaught error about a refused add-on is a limit of the simulator and not a crash, so it
    // ends the run. Loaders wrap that error, as a cause or in their own message, so its whole text
    // is searched.
    const addOn = refusedAddOns().find((description) =>
      inspect(thrown, { depth: causesMax }).includes(notSimulated(description)),
    );
    if (addOn !== undefined) return refuse(addOn);
    try {
      // As in Node.js, a rejection without a listener becomes an uncaught exception.
      if (rejected !== undefined && process.emit('unhandledRejection', thrown, rejected)) return;
      const origin = rejected === undefined ? 'uncaughtException' : 'unhandledRejection';
      const error =
        rejected === undefined || thrown instanceof Error
          ? thrown
          : unhandledRejectionError(thrown);
      process.emit('uncaughtExceptionMonitor', error, origin);
      if (!process.emit('uncaughtException', error, origin)) fail(error, 1);
    } catch (error) {
      if (!isFinal(error)) fail(error, listenerFailedStatus);
    }
  };
  // This runs in dsp's own listener for uncaught errors, where an exception would end dsp.
  const uncaught: OnUncaught = (thrown, rejected) => {
    try {
      handle(thrown, rejected);
    } catch (error) {
      if (!isFinal(error)) exit(listenerFailedStatus);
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

/** Wraps a rejection reason that is not an `Error`, as Node.js does. */
const unhandledRejectionError = (reason: unknown): Error =>
  Object.assign(
    new Error(`a promise was rejected with ${inspect(reason)}, and nothing handles that`),
    { code: 'ERR_UNHANDLED_REJECTION' },
  );
