/**
 * The globals that depend on time, randomness or the network, on a simulated host. They are
 * variables around the program's code, and so hide the global ones there.
 */
import type { Random } from '../../core/random.ts';
import type { NodeJsHost } from './host.ts';
import { withoutTrace } from './system-error.ts';
import type { Timers } from './timers.ts';

/** `Date` with the host's clock. Its objects are ordinary dates. */
export function dateOf(host: NodeJsHost): DateConstructor {
  const now = (): number => Math.floor(host.wallNow());
  function SimulatedDate(this: unknown, ...given: readonly number[]): unknown {
    if (new.target === undefined) return new Date(now()).toString();
    const made = new.target === SimulatedDate ? Date : new.target;
    return Reflect.construct(Date, given.length === 0 ? [now()] : given, made);
  }
  Object.defineProperties(SimulatedDate, { name: { value: 'Date' }, length: { value: 7 } });
  return Object.assign(SimulatedDate, {
    prototype: Date.prototype,
    now,
    parse: Date.parse,
    UTC: Date.UTC,
  }) as unknown as DateConstructor;
}

export const mathOf = ({ random }: NodeJsHost): Math =>
  Object.defineProperties(
    {},
    {
      ...Object.getOwnPropertyDescriptors(Math),
      random: { value: () => fractionOf53Bits(random), writable: true, configurable: true },
    },
  ) as Math;

/** Programs make ids of `Math.random()`, which would collide with fewer bits. */
const fractionOf53Bits = (random: Random): number =>
  (random.integer(0, 2 ** 26 - 1) * 2 ** 27 + random.integer(0, 2 ** 27 - 1)) / 2 ** 53;

/** `AbortSignal` whose timeouts take virtual time. */
export function abortSignalOf({ setTimeout }: Timers): typeof AbortSignal {
  const SimulatedAbortSignal = function (): never {
    throw new TypeError('Illegal constructor');
  };
  return Object.assign(SimulatedAbortSignal, {
    prototype: AbortSignal.prototype,
    abort: (reason?: unknown) => AbortSignal.abort(reason),
    any: (signals: AbortSignal[]) => AbortSignal.any(signals),
    timeout(ms: number) {
      const controller = new AbortController();
      const late = 'The operation was aborted due to timeout';
      const reason = (): Error => withoutTrace(() => new DOMException(late, 'TimeoutError'));
      setTimeout(() => controller.abort(reason()), ms).unref();
      return controller.signal;
    },
  }) as unknown as typeof AbortSignal;
}

type Compile = (...given: unknown[]) => Promise<unknown>;

const { WebAssembly: real } = globalThis as unknown as {
  readonly WebAssembly: Readonly<Record<'compile' | 'instantiate', Compile>>;
};

/** `WebAssembly`, which compiles on threads. */
export const webAssemblyOf = (host: NodeJsHost): object =>
  Object.defineProperties(
    {},
    {
      ...Object.getOwnPropertyDescriptors(real),
      compile: { value: (...given: unknown[]) => host.await(real.compile(...given)) },
      instantiate: { value: (...given: unknown[]) => host.await(real.instantiate(...given)) },
    },
  );

export const simulatedNavigator = (): object => ({
  hardwareConcurrency: 2,
  language: 'en-US',
  languages: ['en-US'],
  platform: navigator.platform,
  userAgent: navigator.userAgent,
});
