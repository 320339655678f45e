/** The steps that withdraw the name of a node or change its address, and where they apply. */
import { whyImmovable } from '../../../nemeses/name-use.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { usesEnv } from '../../core/model/roles.ts';
import { defineStep, type RoleStep } from '../define-step.ts';
import { hasPeerLinks, survivesOneLoss } from '../planner/system.ts';
import { moveNeededNode, namedMembers, startWithoutNames } from './name-faults.ts';

/** With fewer, a name is only that of a seed or a first primary, and gossip does the rest. */
const namedMembersMin = 2;

const common = (name: string) =>
  ({
    name,
    group: 'names',
    columns: 'faults',
    // A user's own nemesis of the same name replaces the step.
    appliesTo: (role, { resolved }) =>
      hasPeerLinks(role) &&
      survivesOneLoss(role) &&
      !usesEnv(resolved.system) &&
      !resolved.nemeses.some(({ family, custom }) => custom && family === name),
  }) satisfies Partial<RoleStep>;

export const unresolvedNames = defineStep({
  ...common('unresolved-name'),
  manual: {
    what: 'A minority is down and its [host names do not resolve](docs/reference/sweep-steps.md#names-and-addresses), while another node restarts',
    condition: 'a look-up fails, the restarted node responds, and a write is accepted',
    page: 'docs/reference/sweep-steps.md#names-and-addresses',
  },
  target: 'minority',
  condition: "a node starts and serves while a peer's name does not resolve",
  // One more node restarts while a minority is down.
  faults: [{ family: 'unresolved-name' }, { family: 'kill', target: 'majority' }],
  whyNot: (role, { callersOf }) => callersOf && whyNamesDoNotMatter(namedMembers(role, callersOf)),
  run: ({ controls, role }) => startWithoutNames(controls, role),
});

export const newAddresses = defineStep({
  ...common('new-address'),
  manual: {
    what: 'A follower returns with a new IP address, and a minority of the other nodes is cut off',
    condition: 'a write is accepted while every majority needs the moved node',
    page: 'docs/reference/sweep-steps.md#names-and-addresses',
  },
  family: 'addresses',
  target: 'follower',
  condition: 'a write is accepted while every majority needs the moved node',
  faults: [{ family: 'new-address' }, { family: 'kill' }, { family: 'partition', target: 'one' }],
  seconds: 8,
  whyNot(role, { callersOf }) {
    if (callersOf === undefined) return undefined;
    const named = namedMembers(role, callersOf);
    const reasons = named.map((node) => whyImmovable(node, callersOf(node)));
    return whyNamesDoNotMatter(named) ?? (reasons.includes(undefined) ? undefined : reasons[0]);
  },
  run: ({ controls, role }) => moveNeededNode(controls, role),
});

function whyNamesDoNotMatter(named: readonly NodeId[]): string | undefined {
  if (named.length === 0) return 'no node looked up the name of a peer';
  return named.length < namedMembersMin
    ? `only ${named.join()} is addressed by its name`
    : undefined;
}
