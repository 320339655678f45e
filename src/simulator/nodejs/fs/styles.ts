/** The callback, synchronous and promise styles of the same calls. */
import { promisify } from 'node:util';
import { invalidType } from './arguments.ts';
import { type Operation, runAtOnce, type Scheduler } from './operation.ts';
import { slotOf } from './slots.ts';

/** Arguments are checked by the calls themselves, since programs may give anything. */
type Call = (...given: never[]) => Operation<unknown>;
export type Calls = Readonly<Record<string, Call>>;

type Callback = (error: unknown, ...values: readonly unknown[]) => void;
type Given = readonly unknown[];

const begin = (call: Call, given: Given): Operation<unknown> =>
  Reflect.apply(call, undefined, given) as Operation<unknown>;

export const synchronous = (calls: Calls, spend: (ms: number) => void): object =>
  eachOf(calls, (name, call) => {
    const run = (...given: Given): unknown => {
      try {
        return runAtOnce(begin(call, given), spend);
      } catch (error) {
        throw tracedFrom(run, error);
      }
    };
    return [`${name}Sync`, run];
  });

export const withPromises = (calls: Calls, { promise }: Scheduler): object =>
  eachOf(calls, (name, call) => {
    const run = async (...given: Given): Promise<unknown> => {
      try {
        return await promise(begin(call, given));
      } catch (error) {
        throw tracedFrom(run, error);
      }
    };
    return [name, run];
  });

/** The stack trace begins where the program called the function, as in Node.js. */
function tracedFrom(called: (...given: never[]) => unknown, error: unknown): unknown {
  if (error instanceof Error) Error.captureStackTrace(error, called);
  return error;
}

export const withCallbacks = (calls: Calls, { start }: Scheduler): object =>
  eachOf(calls, (name, call) => [
    name,
    (...all: Given) => {
      const [given, callback] = callbackOf(all);
      start(begin(call, given), (error, value) =>
        value === undefined ? callback(error) : callback(error, value),
      );
    },
  ]);

/** `read`, `write` and so on: their callbacks also get the buffer, and their promises an object. */
export const withBuffers = (calls: Calls, { start }: Scheduler): object =>
  eachOf(calls, (name, call) => {
    const count = name.startsWith('read') ? 'bytesRead' : 'bytesWritten';
    const what = name.endsWith('v') ? 'buffers' : 'buffer';
    const run = (...all: Given): void => {
      const [[fd, ...others], callback] = callbackOf(all);
      const given = name === 'read' ? slotArguments(others) : others;
      start(begin(call, [fd, ...given]), (error, value) => callback(error, value ?? 0, given[0]));
    };
    const promised = (...given: Given): Promise<object> =>
      new Promise((resolve, reject) => {
        run(...given, (error: Error | null, value: number, buffer: unknown) => {
          if (error !== null) reject(error);
          else resolve({ [count]: value, [what]: buffer });
        });
      });
    return [name, Object.assign(run, { [promisify.custom]: promised })];
  });

/** The buffer may be left out, or be one of the options. */
function slotArguments(given: Given): Given {
  const { buffer, bytes, position } = slotOf(given);
  const offset = bytes.byteOffset - buffer.byteOffset;
  return [buffer, offset, bytes.length, position];
}

export function callbackOf(given: Given): readonly [given: Given, callback: Callback] {
  const callback = given.at(-1);
  if (typeof callback !== 'function') throw invalidType('cb', 'of type function', callback);
  return [given.slice(0, -1), callback as Callback];
}

/** `fs.realpath.native` does the same here. */
export function withNative<T extends object>(functions: T): T {
  for (const [name, each] of Object.entries(functions) as [string, object][])
    if (name.startsWith('realpath')) Object.assign(each, { native: each });
  return functions;
}

const eachOf = (calls: Calls, made: (name: string, call: Call) => readonly [string, unknown]) =>
  Object.fromEntries(Object.entries(calls).map(([name, call]) => made(name, call)));
