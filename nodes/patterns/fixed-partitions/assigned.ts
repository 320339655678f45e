/**
 * The entry for a partition in the core, the consensus cluster that stores which node owns what.
 * `6 n4>n5` is the partition's sixth state, in which n4 owns it and has to hand it over to n5.
 *
 * Each state has its own number and is replaced by compare-and-set. Without the numbers a delayed
 * request could take effect twice:
 *   n4 asks for `n4>n5` to become `n5`, gets no reply, and takes the partition back: `n4`;
 *   later it is to go to n5 again: `n4>n5`; now the first request arrives, and n5 gets a partition
 *     whose data it does not have.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Partition } from './partition-map.ts';

export interface Assigned extends Partition {
  /** Counts the states of the partition, from 1. */
  readonly change: number;
  /** The node that the owner has to hand it over to. */
  readonly to?: NodeId;
}

/** Replaces one state of a partition by the next. */
export interface Reassignment {
  readonly from: Assigned | Unassigned;
  readonly owner: NodeId;
  readonly to?: NodeId;
}

/** A partition that has no entry in the core yet. */
export interface Unassigned {
  readonly start: string;
  readonly change: 0;
}

/** The expected and the new value for the compare-and-set; null if there is no entry yet. */
export const casValuesOf = ({ from, owner, to }: Reassignment) => ({
  from: from.change === 0 ? null : assignedText(from as Assigned),
  to: assignedText({ change: from.change + 1, owner, to }),
});

const assignedText = ({
  change,
  owner,
  to,
}: Pick<Assigned, 'change' | 'owner'> & { readonly to?: NodeId | undefined }): string =>
  `${change} ${owner}${to === undefined ? '' : `>${to}`}`;

/** Parses an entry such as `6 n4>n5`. `start` is the first position of its partition. */
export function readAssigned(start: string, text: string): Assigned {
  const [change, nodes] = text.split(' ') as [string, string];
  const [owner, to] = nodes.split('>') as [NodeId, NodeId?];
  return { start, change: Number(change), owner, ...(to === undefined ? {} : { to }) };
}
