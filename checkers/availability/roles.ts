/**
 * Reads a run's roles from its `load` mark, so that a history can be judged without its plan. A
 * role is a group of nodes that run the same program, such as the app or its database. A job is a
 * role that runs once and exits.
 */
import { fields } from '../../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { fieldOf } from './marks.ts';

export interface RecordedRole {
  readonly nodes: readonly string[];
  /** Whether its nodes can reach each other. */
  readonly hasPeers: boolean;
  /** Whether they are known to form a group with a quorum or a leader. */
  readonly replicated?: boolean;
  readonly servesClients: boolean;
}

/**
 * Returns all roles except jobs. A history that records no roles has a single one, whose nodes are
 * peers and serve clients.
 */
export function rolesIn(marks: readonly Entry[], nodes: readonly string[]): RecordedRole[] {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const recorded = load && fieldOf(load, 'roles');
  // Without its nodes, a history does not show what a fault touched.
  if (!Array.isArray(recorded) || nodes.length === 0)
    return [{ nodes, hasPeers: true, replicated: true, servesClients: true }];
  return recorded
    .map(fields)
    .map(({ nodes: members, hasPeers, replicated, servesClients }) => ({
      nodes: nodes.filter((node) => Array.isArray(members) && members.includes(node)),
      hasPeers: hasPeers === true,
      replicated: replicated === true,
      servesClients: servesClients === true,
    }))
    .filter((role) => role.nodes.length > 0);
}
