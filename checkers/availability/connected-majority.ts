/** Finds a majority of nodes that the faults certainly left up and connected to each other. */
import { clientsHost, linkBetween, majorityOf } from '../../src/core/model/ids.ts';
import type { FaultImpact } from './disturbances.ts';

/**
 * Returns a majority in which no fault touched a node, a link between two nodes or a link from the
 * clients, or undefined if none is found. The search is greedy: it drops the node with the most cut
 * links first. It may therefore miss a majority, but one that it returns always exists.
 */
export function connectedMajority(
  nodes: readonly string[],
  disturbances: readonly Pick<FaultImpact, 'touched'>[],
): readonly string[] | undefined {
  const affected = affectedBy(disturbances);
  if (affected === undefined) return undefined;
  const { touched, isCut } = affected;
  let candidates = nodes.filter((node) => !touched.has(node) && !isCut(clientsHost, node));
  while (candidates.length >= majorityOf(nodes.length)) {
    const cuts = candidates.map((node) => candidates.filter((other) => isCut(node, other)).length);
    const most = Math.max(...cuts);
    if (most === 0) return candidates;
    const worstIndex = cuts.lastIndexOf(most);
    candidates = candidates.toSpliced(worstIndex, 1);
  }
  return undefined;
}

interface Affected {
  /** The names of nodes and links. */
  readonly touched: ReadonlySet<string>;
  /** Whether the link between two hosts is affected in either direction. */
  readonly isCut: (a: string, b: string) => boolean;
}

/** Returns all that the faults affect, or undefined if that is unknown for any of them. */
export function affectedBy(
  disturbances: readonly Pick<FaultImpact, 'touched'>[],
): Affected | undefined {
  if (disturbances.some(({ touched }) => touched === undefined)) return undefined;
  const touched = new Set(disturbances.flatMap((each) => [...each.touched!]));
  return {
    touched,
    isCut: (a, b) => touched.has(linkBetween(a, b)) || touched.has(linkBetween(b, a)),
  };
}
