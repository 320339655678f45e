/**
 * The sockets and timers for code that talks to nodes: real ones, or simulated ones when the whole
 * cluster is simulated.
 */
import { connect, type Socket } from 'node:net';
import type { Address } from './system.ts';

export interface Surroundings {
  connect(address: Address): Socket;
  /** Milliseconds since an arbitrary moment; never goes back. */
  now(): number;
  /** A signal that aborts after this time. */
  timeout(ms: number): AbortSignal;
  /** In a simulation: imports a dependency of dsp so that it uses these sockets and timers. */
  importPackage?(name: string): Promise<object>;
}

export const realSurroundings: Surroundings = {
  connect: (address) => connect({ ...address, noDelay: true }),
  now: () => performance.now(),
  timeout: (ms) => AbortSignal.timeout(ms),
};
