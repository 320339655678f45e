/**
 * Routes reads to the second half of the clients, and all other operations to the first half. If a
 * leader has lost its quorum, the first write hangs and its client sees nothing more. A client that
 * only reads keeps going, and so detects stale reads.
 */
import type { Route } from '../src/core/generator/route.ts';

/**
 * Whether client number `client`, of `clients` in all, may run the operation. A single client runs
 * all.
 */
export const readersApart: Route = ({ f }, client, clients) => {
  const isReader = client >= clients / 2;
  return clients < 2 || (f === 'read') === isReader;
};
