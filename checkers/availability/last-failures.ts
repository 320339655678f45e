/** Names the clients that did not work again after healing, with their last errors and nodes. */
import type { Entry } from '../../src/core/history/entry.ts';
import { parseQuotingError } from '../../src/core/model/error-registry.ts';
import { shownList } from '../claims/shown.ts';

/**
 * Returns, for example, `disk full at n3 (clients 52, 59)`, with the most frequent error first.
 *
 * `failures` has the last completion of each client thread. `nodes` has the node that each thread
 * used last, for operations whose connection could not be opened; it comes from a mark and may have
 * any shape.
 */
export function lastFailures(failures: ReadonlyMap<number, Entry>, nodes: unknown): string {
  const nodeOf = ([thread, { node }]: readonly [number, Entry]): unknown =>
    node ?? (nodes as Readonly<Record<string, unknown>> | undefined)?.[thread];
  const groups = [...Map.groupBy(failures, ([, entry]) => errorOf(entry))]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .map(([error, each]) => {
      const failedNodes = [...new Set(each.map(nodeOf))].filter((node) => typeof node === 'string');
      const clients = each.map(([, { process }]) => process).toSorted((a, b) => +a - +b);
      return `${error}${describeNodes(failedNodes.toSorted())} (client${clients.length === 1 ? '' : 's'} ${shownList(clients)})`;
    });
  const more = groups.length - groupsMax;
  return [...groups.slice(0, groupsMax), ...(more > 0 ? [`${more} other errors`] : [])].join('; ');
}

/** Strips the prefix that dsp adds to an error of a custom client or of a failed read. */
export const errorOf = ({ error, type }: Entry): string =>
  parseQuotingError(error)?.message ?? error ?? type;

function describeNodes(nodes: readonly string[]): string {
  if (nodes.length === 0) return '';
  return ` at ${nodes.length > nodesMax ? `${nodes.length} nodes` : nodes.join(', ')}`;
}

const groupsMax = 2;
const nodesMax = 5;
