/**
 * Marks a `connect` of dsp's own making. Unlike the user's code, it is not loaded into a
 * simulation, and would send its requests for a simulated address to the real network.
 */
import { clientBug } from './client-bug.ts';

/** Global, because a configuration may import another copy of the package than the running one. */
const key = Symbol.for('dsp.realSockets');

export const withRealSockets = <Connect extends object>(connect: Connect): Connect =>
  Object.assign(connect, { [key]: true });

export const hasRealSockets = (connect: unknown): boolean =>
  typeof connect === 'function' && key in connect;

export function refuseRealSockets(connect: unknown): void {
  if (hasRealSockets(connect))
    throw clientBug(
      'httpClient() and grpcClient() cannot be simulated',
      'use --runtime process or docker, or write `connect` with fetch',
    );
}
