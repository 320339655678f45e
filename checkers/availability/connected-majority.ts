/** Finds nodes that were certainly up and connected with each other, as far as faults decide it. */
import { clientsHost, majorityOf } from '../../src/core/model/ids.ts';
import type { Disturbance } from './disturbances.ts';

/**
 * A majority of the nodes that none of these faults has touched, nor any link between them or from
 * the clients to them. Undefined if none is found. Among nodes that cannot all reach each other,
 * the one with the most cut links is left out first, so a majority may be missed, but a reported
 * one always exists.
 */
export function connectedMajority(
  nodes: readonly string[],
  disturbances: readonly Pick<Disturbance, 'touched'>[],
): readonly string[] | undefined {
  const affected = affectedBy(disturbances);
  if (affected === undefined) return undefined;
  const { touched, isCut } = affected;
  let left = nodes.filter((node) => !touched.has(node) && !isCut(clientsHost, node));
  while (left.length >= majorityOf(nodes.length)) {
    const cuts = left.map((node) => left.filter((other) => isCut(node, other)).length);
    const most = Math.max(...cuts);
    if (most === 0) return left;
    const worst = cuts.lastIndexOf(most);
    left = left.toSpliced(worst, 1);
  }
  return undefined;
}

interface Affected {
  /** The names of nodes and links. */
  readonly touched: ReadonlySet<string>;
  /** Whether the link between two hosts is affected in either direction. */
  readonly isCut: (a: string, b: string) => boolean;
}

/** What these faults affect together; undefined if that is unknown for any of them. */
export function affectedBy(
  disturbances: readonly Pick<Disturbance, 'touched'>[],
): Affected | undefined {
  if (disturbances.some(({ touched }) => touched === undefined)) return undefined;
  const touched = new Set(disturbances.flatMap((each) => [...each.touched!]));
  return { touched, isCut: (a, b) => touched.has(`${a}→${b}`) || touched.has(`${b}→${a}`) };
}
