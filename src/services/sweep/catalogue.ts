/** The steps of a service, with their families in the order of bugs found per second. */
import { clientsHost, type NodeId } from '../../core/model/ids.ts';
import { stepName } from '../../core/model/step-id.ts';
import type { SweepStep } from '../../core/model/sweep.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Swept } from '../../run/plan/resolved-plan.ts';
import { scenarioFamilies } from '../../sweep/cluster/catalogue.ts';
import { nemesesIn } from '../../sweep/planner/nemeses.ts';
import type { SweptSystem, UsedLink } from '../../sweep/planner/system.ts';
import type { UntriedSteps } from '../../sweep/step-spec.ts';
import type { Catalogue } from '../../sweep/step.ts';
import { actionSteps } from '../../sweep/steps/actions.ts';
import { linksFrom } from '../../sweep/steps/elections/stage.ts';
import { clientCuts } from '../../sweep/steps/link-faults.ts';
import { partitions } from '../../sweep/steps/partitions.ts';
import { roleCuts } from '../../sweep/steps/role-cuts.ts';
import { lostRoleReplies, outages, slowRoleLinks } from '../../sweep/steps/role-links.ts';
import { eventSteps } from '../../sweep/steps/rules/event-steps.ts';
import { holderSteps } from '../../sweep/steps/rules/holder-steps.ts';
import { userScenarios } from '../../sweep/steps/user/user-steps.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';
import { mayAdvanceClocks } from './queued-jobs.ts';
import {
  duplicates,
  errorReplies,
  expiredLeases,
  impatientClients,
  replicaLags,
  resets,
  roleKills,
  rolePauses,
  roleRestarts,
} from './steps.ts';

export const serviceCatalogue: Catalogue = {
  definitions: [
    userScenarios,
    ...holderSteps,
    ...eventSteps,
    roleRestarts,
    roleKills,
    replicaLags,
    // Lost replies leave leases without an owner, which stay taken until they expire.
    expiredLeases,
    lostRoleReplies,
    duplicates,
    errorReplies,
    impatientClients,
    slowRoleLinks,
    resets,
    clientCuts,
    actionSteps,
    partitions,
    roleCuts,
    rolePauses,
    outages,
  ],
  possibleSystems: (system) => [withLinks(system, possibleLinks(system.topology))],
  blindSpots: ({ topology, links }) =>
    links ? [...idleRoles(topology, links), ...optInFaults(topology, links)] : [],
  hasPoints: false,
};

export const serviceFamiliesOf = (swept: Swept): string[] => [
  ...nemesesIn(serviceCatalogue.definitions),
  ...(swept.sweep?.scenarios?.length ? scenarioFamilies : []),
  ...(mayAdvanceClocks(swept) ? ['clock'] : []),
];

/** The system with this traffic. dsp's own queries of a database are not a part of it. */
export function withLinks(system: SweptSystem, seen: readonly UsedLink[]): SweptSystem {
  const { topology } = system;
  const links = possibleLinks(topology).flatMap(({ from, to }) =>
    seen.filter((link) => link.from === from && link.to === to),
  );
  const nodesOf = (name: string): readonly NodeId[] =>
    topology.roles.find((role) => role.name === name)?.nodes ?? [];
  const used = links.flatMap(({ from, to }) => linksFrom(nodesOf(from), nodesOf(to)));
  return { ...system, links, used };
}

/** Lists all links that could carry traffic. Any role may receive, as ports are detected later. */
function possibleLinks({ roles }: Topology): UsedLink[] {
  const services = roles.filter(({ job }) => !job);
  const inner = services.flatMap((from) =>
    services
      .filter((to) => !from.external && (to !== from || (to.hasPeers && to.nodes.length > 1)))
      .map((to) => [from.name, to.name] as const),
  );
  const outer = services
    .filter(({ servesClients }) => servesClients)
    .map(({ name }) => [clientsHost, name] as const);
  return [...inner, ...outer].map(([from, to]) => ({
    from,
    to,
    protocol: 'http',
    requests: 1,
    writes: 1,
    replicates: true,
    leases: [{ ms: 1000, isShared: true }],
  }));
}

const stepAt = (fault: string, role: string): SweepStep => ({
  id: stepName(fault, role),
  fault,
  target: role,
});

/** Lists the roles that listen but had no traffic, so that their links get no steps. */
const idleRoles = ({ roles }: Topology, links: readonly UsedLink[]): UntriedSteps =>
  roles
    .filter(({ job, listens }) => listens && !job)
    .filter(({ name }) => links.every(({ from, to }) => from !== name && to !== name))
    .map(({ name }) => Object.assign(stepAt('lost-reply', name), { why: 'its links were idle' }));

/** Lists the faults that a sweep leaves out, with the flags that run them. */
const optInFaults = ({ roles }: Topology, links: readonly UsedLink[]): UntriedSteps =>
  roles.flatMap(({ name, faults, external }) => {
    const incoming = links.filter(({ from, to }) => to === name && from !== clientsHost);
    if (!faults || incoming.length === 0) return [];
    const entry = (fault: string, family: string, more = '') => ({
      ...stepAt(fault, name),
      why: 'most services fail it',
      flags: `--nemesis ${family}${more} --option ${family}.target=${name}`,
    });
    const isStore = incoming.some(({ protocol }) => protocol && !isServiceCall(protocol));
    return [
      ...(isStore ? [entry('failover', 'failover')] : []),
      ...(external ? [] : [entry('silent', 'vanish', ' --option vanish.connections=silent')]),
    ];
  });
