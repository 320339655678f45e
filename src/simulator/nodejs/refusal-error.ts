/** The error for a feature that is not simulated, with its call site and a workaround. */
import { type DspError, usageError } from '../../core/errors.ts';
import { userCallSite } from './stack-traces.ts';

const insteadHint = '--runtime process runs the same programs with everything that Node.js has';

/** Patterns for the description of a feature, each with its advice. The first match wins. */
const workarounds: readonly (readonly [RegExp, string])[] = [
  [/^cluster\./, 'start the worker directly, and raise the number of nodes'],
  [/sqlite/i, "node:sqlite works with ':memory:', and node:fs on the simulated disk"],
  [/add-on of (libpq|pg-native)\b/, 'use pg without pg.native'],
  [/add-on of (\.prisma|@prisma\/)/, "use Prisma with a driver adapter and engineType = 'client'"],
  [/add-on of (node-rdkafka|@confluentinc\/kafka)/, 'use the package kafkajs'],
  [/add-on of sodium-native\b/, 'use the package sodium-javascript or libsodium-wrappers'],
  [/add-on of (@img\/)?sharp\b/, 'import sharp only where it is used, or use the package jimp'],
  [/add-on of re2\b/, 'use the package re2js'],
  [/add-on of (classic-level|leveldown)\b/, 'use the package memory-level'],
  [/add-on of (@datadog|@newrelic|@sentry)/, 'turn off profiling and native metrics for this test'],
  [/native add-on/, 'use a package in plain JavaScript or WebAssembly for this test'],
  [/TLS|^tls\.|https|http2|HTTP\/2/, 'use plain HTTP/1 or TCP for this test'],
  [
    /out of the cluster/,
    'the simulator cannot reach any real address, not even those in `outside`: add a mock of that host as a role, with its name in aliases',
  ],
  [/^(worker_threads|child_process)\./, 'do that work in the main thread for this test'],
  [/global WebSocket/, 'use the package ws'],
  [/Unix socket/, 'use a TCP port for this test'],
  [
    /^Object\.(freeze|seal|prevent)/,
    'all nodes share the built-in objects: leave it out for this test',
  ],
];

export const workaroundFor = (feature: string): string | undefined =>
  workarounds.find(([pattern]) => pattern.test(feature))?.[1];

/** An uncaught error is searched for this, because loaders keep only the message of a refusal. */
export const notSimulated = (feature: string): string => `${feature} is not simulated`;

/** Call this while the refused call is on the stack, because the message names its location. */
export function refusalError(feature: string, prefix = ''): DspError {
  const workaround = workaroundFor(feature);
  const hint = workaround === undefined ? insteadHint : `${workaround}; or ${insteadHint}`;
  return usageError(`${prefix}${notSimulated(feature)}${userCallSite()}`, hint);
}
