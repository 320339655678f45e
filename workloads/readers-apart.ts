/**
 * The second half of the clients only read. If a leader has lost its quorum the first write hangs,
 * and its client sees nothing more; a client that only reads keeps asking, and so detects stale
 * answers.
 */
import type { Route } from '../src/core/generator/route.ts';

export const readersApart: Route = ({ f }, place, clients) =>
  clients < 2 || (f === 'read') === place >= clients / 2;
