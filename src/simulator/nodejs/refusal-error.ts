/** The error for something that is not simulated: what, where, and the way around it. */
import { type DspError, usageError } from '../../core/errors.ts';
import { userPlace } from './stack-traces.ts';

const insteadHint = '--runtime process runs the same programs with everything that Node.js has';

const waysAround: readonly (readonly [RegExp, string])[] = [
  [/^cluster\./, 'start the worker directly, and raise the number of nodes'],
  [/sqlite/i, "node:sqlite works with ':memory:', and node:fs on the simulated disk"],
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

/** To be called while the refused call is on the stack. */
export function refusalError(what: string, prefix = ''): DspError {
  const [, way] = waysAround.find(([pattern]) => pattern.test(what)) ?? [];
  const hint = way === undefined ? insteadHint : `${way}; or ${insteadHint}`;
  return usageError(`${prefix}${what} is not simulated${userPlace()}`, hint);
}
