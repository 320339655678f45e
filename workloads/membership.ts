/**
 * The `membership` workload: clients ask every node which members it knows.
 *
 * Detects nodes that never notice a returned member, and views that stay different. Under load a
 * node may lag behind; at the end all must list all running nodes. How quickly a dead node is
 * noticed is not checked: see `detection`.
 */
import { returns, type CallTable } from '../src/core/seams/calls.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { fromFunction } from '../src/core/generator/operations.ts';

export interface MembershipCalls {
  /** Resolves to the current members according to the session's node. */
  members(signal: AbortSignal): Promise<readonly string[]>;
}

const calls: CallTable<MembershipCalls> = {
  members: {
    takes: '',
    description:
      "returns the members that the session's own node considers present, itself included",
    readOnly: true,
    returns: returns.texts,
  },
};

const readMembers = { f: 'read', value: null };

export const membership = {
  name: 'membership',
  description: 'membership: at the end each node lists all running nodes',
  options: {},
  calls,
  generator: ({ random }) => fromFunction(random, () => readMembers),
  recovery: ({ random }) => fromFunction(random, () => readMembers),
  // A single read; undefined ends the generator.
  finalReads: ({ random }) => fromFunction(random, (_, n) => (n < 1 ? readMembers : undefined)),
  client: (session) => ({
    read: async (_, signal) => (await session.members(signal)).toSorted(),
  }),
  checks: () => [{ checker: 'converged' }, { checker: 'members' }],
} satisfies Workload<MembershipCalls>;
