/**
 * Simulated versions of the globals that depend on time, randomness or threads. The loader declares
 * them as variables around the program's code, where they shadow the real globals.
 */
import type { Random } from '../../core/random.ts';
import type { NodeJsHost } from './host.ts';
import { withoutTrace } from './system-error.ts';
import type { Timers } from './timers.ts';

/** `Date` with the host's clock. Its objects are ordinary dates. */
export function dateOf(host: NodeJsHost): DateConstructor {
  const now = (): number => Math.floor(host.wallNow());
  function SimulatedDate(this: unknown, ...args: readonly number[]): unknown {
    if (new.target === undefined) return new Date(now()).toString();
    const newTarget = new.target === SimulatedDate ? Date : new.target;
    return Reflect.construct(Date, args.length === 0 ? [now()] : args, newTarget);
  }
  Object.defineProperties(SimulatedDate, { name: { value: 'Date' }, length: { value: 7 } });
  return Object.assign(SimulatedDate, {
    prototype: Date.prototype,
    now,
    parse: Date.parse,
    UTC: Date.UTC,
  }) as unknown as DateConstructor;
}

/** `Temporal` whose `Now` reads the host's clock. */
export function temporalOf(host: NodeJsHost): typeof Temporal {
  const instant = (): Temporal.Instant =>
    Temporal.Instant.fromEpochMilliseconds(Math.floor(host.wallNow()));
  const zonedDateTimeISO = (zone: Temporal.TimeZoneLike = Temporal.Now.timeZoneId()) =>
    instant().toZonedDateTimeISO(zone);
  const Now = withReplaced(Temporal.Now, {
    instant,
    zonedDateTimeISO,
    plainDateTimeISO: (zone) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone) => zonedDateTimeISO(zone).toPlainTime(),
  });
  return withReplaced(Temporal, { Now });
}

/**
 * Copies a built-in object, and replaces some of its properties. A spread would drop those that are
 * not enumerable, and call getters.
 */
export function withReplaced<T extends object>(original: T, replacements: Partial<T>): T {
  const properties: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(original);
  for (const [name, value] of Object.entries(replacements)) {
    const { enumerable = false } = properties[name] ?? {};
    properties[name] = { value, enumerable, writable: true, configurable: true };
  }
  return Object.defineProperties({}, properties) as T;
}

export const mathOf = ({ random }: NodeJsHost): Math =>
  withReplaced(Math, { random: () => fractionOf53Bits(random) });

/**
 * Combines two draws into a fraction with the full 53 bits of a double. Programs derive ids from
 * `Math.random()`, and these would collide with fewer bits.
 */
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
      const message = 'The operation was aborted due to timeout';
      const reason = (): Error => withoutTrace(() => new DOMException(message, 'TimeoutError'));
      setTimeout(() => controller.abort(reason()), ms).unref();
      return controller.signal;
    },
  }) as unknown as typeof AbortSignal;
}

type Compile = (...args: unknown[]) => Promise<unknown>;

const { WebAssembly: real } = globalThis as unknown as {
  readonly WebAssembly: Readonly<Record<'compile' | 'instantiate', Compile>>;
};

/** `WebAssembly` that stops virtual time while it compiles on real threads. */
export const webAssemblyOf = (host: NodeJsHost): object =>
  Object.defineProperties(
    {},
    {
      ...Object.getOwnPropertyDescriptors(real),
      compile: { value: (...args: unknown[]) => host.await(real.compile(...args)) },
      instantiate: { value: (...args: unknown[]) => host.await(real.instantiate(...args)) },
    },
  );

export const simulatedNavigator = (): object => ({
  hardwareConcurrency: 2,
  language: 'en-US',
  languages: ['en-US'],
  platform: navigator.platform,
  userAgent: navigator.userAgent,
});
