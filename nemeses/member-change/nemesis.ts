/**
 * member-change: removes and adds members through a role's `membership`; healing brings all of them
 * back. Only the sweep's scripts use it, because a change is safe only in a known situation.
 */
import { z } from 'zod';
import { nothing } from '../../src/core/generator/step.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { FaultReport, Nemesis } from '../../src/core/seams/nemesis.ts';
import type { Cluster } from '../../src/core/seams/runtime.ts';
import type { System } from '../../src/core/seams/system.ts';
import type { Clock } from '../../src/core/time.ts';
import { healingAfterApply } from '../heal-after-apply.ts';
import { restrictToRole } from '../roles.ts';
import type { MemberChangeKind } from './calls.ts';
import { Roster } from './roster.ts';

export const memberChangeFamily = 'member-change';

/** The fields of a `start`. */
export type MemberChangeFault = { readonly member: NodeId } & (
  | { readonly kind: MemberChangeKind; readonly witnesses: readonly NodeId[] }
  | { readonly kind: 'request-removal'; readonly at: NodeId }
  | { readonly kind: 'stop' }
);

/** A cluster may be narrowed to some roles for each call, but it keeps its clock. */
const rostersByRun = new WeakMap<Clock, ReadonlyMap<NodeId, Roster>>();

/** Gives each role with `membership` a roster for this run, and returns them by node. */
export function openRosters(
  cluster: Cluster,
  system: Pick<System, 'roles'>,
  options: Readonly<Record<string, string>>,
): ReadonlyMap<NodeId, Roster> {
  const rosters = new Map<NodeId, Roster>();
  for (const { name, nodes } of cluster.topology.roles) {
    const definition = system.roles[name]?.membership;
    if (definition === undefined) continue;
    const roster = new Roster(definition, restrictToRole(cluster, name), options);
    for (const node of nodes) rosters.set(node, roster);
  }
  rostersByRun.set(cluster.clock, rosters);
  return rosters;
}

export const memberChangeNemesis: Nemesis<MemberChangeFault> = healingAfterApply({
  family: memberChangeFamily,
  description: 'removes members of a consensus group, and adds them again',
  needs: ['nodes.kill'],
  apply({ value }, { clock }) {
    const fault = value as MemberChangeFault;
    return apply(rostersByRun.get(clock)!.get(fault.member)!, fault);
  },
  async heal({ clock }) {
    const rosters = [...new Set(rostersByRun.get(clock)?.values())];
    const failures = (await Promise.all(rosters.map((roster) => roster.restore()))).flat();
    if (failures.length === 0) return { outcome: 'installed', evidence: {} };
    return { outcome: 'indeterminate', evidence: { why: failures.join('; ') } };
  },

  generator: () => nothing,
  options: {},
  schema: {
    variants: ({ node }) => [
      { kind: z.enum(['remove', 'add']), member: node, witnesses: z.array(node) },
      { kind: z.literal('request-removal'), member: node, at: node },
      { kind: z.literal('stop'), member: node },
    ],
  },
});

/** `custom` tells checkers that any node may be affected, since the quorum may have changed. */
async function apply(roster: Roster, fault: MemberChangeFault): Promise<FaultReport> {
  const { member } = fault;
  const { errors } = roster.calls;
  const report = (state: string, why?: string): FaultReport => ({
    outcome: why === undefined ? 'installed' : 'indeterminate',
    evidence: { custom: true, after: { [member]: state }, ...(why !== undefined && { why }) },
  });
  if (fault.kind === 'stop') {
    await roster.stop(member);
    return report('dead');
  }
  if (fault.kind === 'request-removal') {
    const response = await roster.requestRemoval(fault.at, member);
    return report(response, response === 'refused' ? errors.remove : undefined);
  }
  const state = fault.kind === 'add' ? 'added' : 'removed';
  if (await roster.change(fault.kind, member, fault.witnesses)) return report(state);
  const why = errors[fault.kind] ?? errors.list ?? `not every node lists ${member} as ${state}`;
  return report('unconfirmed', why);
}
