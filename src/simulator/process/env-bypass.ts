/**
 * Detects simulated node code that uses the host's clocks, timers, randomness or network, which
 * makes its runs nondeterministic. dsp's own node programs must get these through their `Env`
 * interface instead. The calls still work; they are only reported.
 *
 * Functions imported from Node's modules cannot be detected here: `test/tidy.test.ts` finds those
 * imports in the source.
 */
import { currentProcess } from './node-process.ts';

export interface EnvBypass {
  /** The function that was called: `Math.random`. */
  readonly call: string;
  /** The call site, `nodes/replicated-log/node.ts:12`, or a general phrase if it is unknown. */
  readonly place: string;
}

type OnBypass = (bypass: EnvBypass) => void;

/** The methods to watch (`calls`), by the object that has them (`of`). */
const watched = [
  { name: 'Date', of: Date, calls: ['now'] },
  { name: 'Math', of: Math, calls: ['random'] },
  { name: 'performance', of: performance, calls: ['now'] },
  { name: 'process', of: process, calls: ['hrtime', 'uptime', 'cpuUsage', 'memoryUsage'] },
  { name: 'crypto', of: crypto, calls: ['randomUUID', 'getRandomValues'] },
  {
    name: 'globalThis',
    of: globalThis,
    calls: ['setTimeout', 'setInterval', 'setImmediate', 'fetch'],
  },
] as const;

/** Reports every such call by a simulated node until it is disposed of. */
export function watchForEnvBypass(onBypass: OnBypass): Disposable {
  const restore = watched.flatMap(({ name, of, calls }) =>
    calls.map((call) => watchCall(of as unknown as Patchable, call, `${name}.${call}`, onBypass)),
  );
  restore.push(watchDate(onBypass));
  return {
    [Symbol.dispose]() {
      for (const each of restore) each();
    },
  };
}

type Patchable = Record<string, (...args: unknown[]) => unknown>;

/** Wraps the method `call` of `target`, and returns a function that restores it. */
function watchCall(target: Patchable, call: string, name: string, onBypass: OnBypass): () => void {
  const original = target[call]!;
  const descriptor = Object.getOwnPropertyDescriptor(target, call);
  const watching = function (this: unknown, ...args: unknown[]): unknown {
    reportCall(name, onBypass);
    return original.apply(this, args);
  };
  // Copies properties of the function itself, such as `process.hrtime.bigint`.
  Object.defineProperty(target, call, {
    value: Object.assign(watching, original),
    configurable: true,
  });
  return () => {
    if (descriptor === undefined) delete target[call];
    else Object.defineProperty(target, call, descriptor);
  };
}

/** `new Date()` reads the clock; `new Date(0)` does not. */
function watchDate(onBypass: OnBypass): () => void {
  const original = globalThis.Date;
  globalThis.Date = new Proxy(original, {
    construct(target, args, newTarget) {
      if (args.length === 0) reportCall('new Date', onBypass);
      return Reflect.construct(target, args, newTarget) as object;
    },
  });
  return () => void (globalThis.Date = original);
}

function reportCall(call: string, onBypass: OnBypass): void {
  if (currentProcess() !== undefined)
    onBypass({ call, place: callSiteIn(new Error().stack ?? '') });
}

/** The innermost `file:line` under `nodes/`, except in the real Env (`nodes/sdk/host`). */
const callSiteIn = (stack: string): string =>
  /\b(nodes\/(?!sdk\/host\/)[\w./-]+:\d+)/.exec(stack)?.[1] ?? 'code of a node';
