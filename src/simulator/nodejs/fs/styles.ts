/**
 * Derives the synchronous, promise and callback forms of `node:fs` calls. Each call is written
 * once, as a generator that yields while it waits for the disk (see `operation.ts`).
 */
import { promisify } from 'node:util';
import { invalidType } from './arguments.ts';
import { type FsOperation, runAtOnce, type Scheduler } from './operation.ts';
import { slotOf } from './slots.ts';

/** The calls validate their own arguments, because programs may pass anything. */
type Call = (...args: never[]) => FsOperation<unknown>;
export type Calls = Readonly<Record<string, Call>>;

type Callback = (error: unknown, ...values: readonly unknown[]) => void;
type Args = readonly unknown[];

const invoke = (call: Call, args: Args): FsOperation<unknown> =>
  Reflect.apply(call, undefined, args) as FsOperation<unknown>;

/** Creates the `…Sync` forms. They do not wait, and pass each step's duration to `spend`. */
export const synchronous = (calls: Calls, spend: (ms: number) => void): object =>
  mapCalls(calls, (name, call) => {
    const run = (...args: Args): unknown => {
      try {
        return runAtOnce(invoke(call, args), spend);
      } catch (error) {
        throw tracedFrom(run, error);
      }
    };
    return [`${name}Sync`, run];
  });

export const withPromises = (calls: Calls, { promise }: Scheduler): object =>
  mapCalls(calls, (name, call) => {
    const run = async (...args: Args): Promise<unknown> => {
      try {
        return await promise(invoke(call, args));
      } catch (error) {
        throw tracedFrom(run, error);
      }
    };
    return [name, run];
  });

/** Restarts the error's stack trace where the program called `called`, as in Node.js. */
function tracedFrom(called: (...args: never[]) => unknown, error: unknown): unknown {
  if (error instanceof Error) Error.captureStackTrace(error, called);
  return error;
}

export const withCallbacks = (calls: Calls, { start }: Scheduler): object =>
  mapCalls(calls, (name, call) => [
    name,
    (...allArgs: Args) => {
      const [args, callback] = splitCallback(allArgs);
      start(invoke(call, args), (error, value) =>
        value === undefined ? callback(error) : callback(error, value),
      );
    },
  ]);

/**
 * Creates the callback forms of `read`, `write`, `readv` and `writev`. Their callbacks also get the
 * buffer, and their promisified forms resolve with an object such as `{ bytesRead, buffer }`.
 */
export const withBuffers = (calls: Calls, { start }: Scheduler): object =>
  mapCalls(calls, (name, call) => {
    const countKey = name.startsWith('read') ? 'bytesRead' : 'bytesWritten';
    const bufferKey = name.endsWith('v') ? 'buffers' : 'buffer';
    const run = (...allArgs: Args): void => {
      const [[fd, ...others], callback] = splitCallback(allArgs);
      const args = name === 'read' ? slotArguments(others) : others;
      start(invoke(call, [fd, ...args]), (error, value) => callback(error, value ?? 0, args[0]));
    };
    const promised = (...args: Args): Promise<object> =>
      new Promise((resolve, reject) => {
        run(...args, (error: Error | null, value: number, buffer: unknown) => {
          if (error !== null) reject(error);
          else resolve({ [countKey]: value, [bufferKey]: buffer });
        });
      });
    return [name, Object.assign(run, { [promisify.custom]: promised })];
  });

/**
 * Normalizes the arguments of `read` to `buffer, offset, length, position`. The callback needs the
 * buffer, which the caller may have left out or passed in the options.
 */
function slotArguments(args: Args): Args {
  const { buffer, bytes, position } = slotOf(args);
  const offset = bytes.byteOffset - buffer.byteOffset;
  return [buffer, offset, bytes.length, position];
}

/** Splits the trailing callback from the other arguments. */
export function splitCallback(args: Args): readonly [args: Args, callback: Callback] {
  const callback = args.at(-1);
  if (typeof callback !== 'function') throw invalidType('cb', 'of type function', callback);
  return [args.slice(0, -1), callback as Callback];
}

/** Adds `fs.realpath.native`, which is the same function in the simulator. */
export function withNative<T extends object>(functions: T): T {
  for (const [name, each] of Object.entries(functions) as [string, object][])
    if (name.startsWith('realpath')) Object.assign(each, { native: each });
  return functions;
}

const mapCalls = (
  calls: Calls,
  toEntry: (name: string, call: Call) => readonly [string, unknown],
) => Object.fromEntries(Object.entries(calls).map(([name, call]) => toEntry(name, call)));
