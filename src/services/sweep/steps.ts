/**
 * Lists the steps of a sweep, each of which injects one fault into one role or link. Steps that
 * restart the service come first, because a restart would repair the damage of earlier steps. The
 * rest are ordered by bugs found per second.
 */
import { nemeses } from '../../../nemeses/registry.ts';
import { present } from '../../core/data/present.ts';
import { clientsHost } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import { rulesOf } from '../../core/model/rules.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { shardOf, type ShardSteps } from '../../core/model/shard.ts';
import { calmStep, type SweepMarks, type SweepStep } from '../../core/model/sweep.ts';
import { type RoleNodes, type Topology, topologyOf } from '../../core/model/topology.ts';
import { NothingToSweep } from '../../run/sweeps/nothing-to-sweep.ts';
import { isDatabase } from '../../wire/database-addresses.ts';
import { isServiceCall, isSql } from '../../wire/protocols/registry.ts';
import type { Unavailable } from '../../core/seams/runtime.ts';
import { reachOf } from '../../run/external/reach.ts';
import { suitsWorkload } from '../../run/plan/families.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { skippedByOption, sweepOnly, validateSkip } from '../../run/plan/sweep-settings.ts';
import type { UsedLink } from './leaks/leaks.ts';
import { duplicate, type Fault, giveUp, lag, linkFaults, roleFaults } from './steps-faults.ts';
import { leasePlanOf } from './steps-leases.ts';
import { unsweptFaults } from '../../run/sweeps/unswept-faults.ts';
import { unknownStep } from '../../core/model/unknown-role.ts';
import { serviceShareOf } from './service-share.ts';

export interface PlannedStep extends Fault {
  readonly step: SweepStep;
}

type NotTried = SweepMarks['sweep-planned']['notTried'];
/** `why` is the reason why the step cannot run, if there is one. `flags` run it anyway. */
type Candidate = PlannedStep & { readonly why: string | undefined; readonly flags?: string };

interface ServiceSteps {
  readonly steps: readonly PlannedStep[];
  readonly notTried: NotTried;
  readonly shard?: ShardSteps;
}

/** Plans the steps after the calm one, of the whole sweep or of the plan's shard. */
export function stepsOf(
  plan: Plan,
  resolved: ResolvedPlan,
  topology: Topology,
  used: readonly UsedLink[],
  unavailable: Unavailable = {},
): ServiceSteps {
  const whole = stepsOfWhole(plan, resolved, topology, used, unavailable);
  const shard = shardOf(plan);
  if (shard === undefined) return whole;
  const assumed = topologyOf(plan);
  const possible = stepsOfWhole(plan, resolved, assumed, possibleLinks(assumed));
  const divided = serviceShareOf(shard, whole.steps, possible.steps);
  const steps = whole.steps.filter(({ step }) => divided.own.includes(step.id));
  return { ...whole, steps, shard: divided };
}

/** A step in `sweep.only` runs even if its link was idle. */
function stepsOfWhole(
  plan: Plan,
  resolved: ResolvedPlan,
  topology: Topology,
  used: readonly UsedLink[],
  unavailable: Unavailable = {},
): ServiceSteps {
  const only = resolved.sweep?.only;
  const possible = possibleLinks(topology);
  const links = possible.flatMap(({ from, to }) =>
    used.filter((link) => link.from === from && link.to === to),
  );
  const all = candidates(plan, resolved, topology, links);
  // For `sweep.only`, prefer the step as planned from the real traffic, and else assume traffic.
  const chosen = only
    ? candidates(plan, resolved, topology, possible)
        .filter(({ step }) => only.includes(step.id))
        .map((each) => all.find(({ step, why }) => step.id === each.step.id && !why) ?? each)
    : all;
  const whyUnavailable = ({ family }: Fault): string | undefined =>
    nemeses[family].needs.map((need) => unavailable[need]).find((why) => why !== undefined);
  const withUnavailability = (each: (typeof chosen)[number]): typeof each => {
    const isSkipped = namesOf(each).some((name) => resolved.sweep?.skip?.includes(name));
    const why = each.why ?? (isSkipped ? skippedByOption : whyUnavailable(each));
    return why === undefined ? each : { ...each, why };
  };
  const checked = chosen.map(withUnavailability);
  return {
    steps: checked.filter(({ why }) => why === undefined),
    notTried: [
      ...checked.flatMap(({ step, why, flags }) =>
        why === undefined ? [] : [{ ...step, why, ...present({ flags }) }],
      ),
      ...(only
        ? []
        : [
            ...idleRoles(topology, links),
            ...optInFaults(topology, links),
            ...unsweptFaults(plan, resolved),
          ]),
    ],
  };
}

/** Rejects a sweep without steps, and ids in `sweep.only` that no traffic could make valid. */
export function validateSteps(plan: Plan, resolved: ResolvedPlan): void {
  const topology = topologyOf(plan);
  const all = candidates(plan, resolved, topology, possibleLinks(topology));
  validateSkip(resolved.sweep?.skip ?? [], all.flatMap(namesOf));
  const valid = all.filter(({ why }) => why === undefined).map(({ step }) => step.id);
  if (valid.length === 0) throw new NothingToSweep(all[0]!.why);
  const wrong = resolved.sweep?.only?.find((id) => id !== calmStep.id && !valid.includes(id));
  if (wrong === undefined) return;
  const why = all.find(({ step }) => step.id === wrong)?.why;
  throw unknownStep(
    wrong,
    `option sweep.only: "${wrong}" ${why ? `cannot run: ${why}` : 'is not a step'}`,
    `valid: ${[calmStep.id, ...valid].join(', ')}`,
  );
}

/** For `--dry-run`. Steps on links are known only once the calm step has shown their traffic. */
export function listSteps(plan: Plan, resolved: ResolvedPlan): string[] {
  const { steps, shard } = stepsOf(plan, resolved, topologyOf(plan), []);
  return [
    `The steps of ${shard ? 'this shard' : 'the sweep'}:`,
    ...[calmStep, ...steps.map(({ step }) => step)].map(({ id }) => `  ${id}`),
    ...(resolved.sweep?.only ? [] : ['The run adds steps for each link that carries traffic.']),
  ];
}

/** The words by which `sweep.skip` can name the step. */
const namesOf = ({ step, family }: PlannedStep): string[] => [step.id, step.fault, family];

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

/** Lists every step for these links in the order of the sweep, including those that cannot run. */
function candidates(
  plan: Plan,
  resolved: ResolvedPlan,
  topology: Topology,
  links: readonly UsedLink[],
): Candidate[] {
  const roles = topology.roles.filter(({ job }) => !job);
  const stores = roles.filter(({ name }) => isDatabase(resolved.system.roles[name]!));
  const services = roles.filter((role) => !stores.includes(role));
  const nodeLinks = links.filter(({ from }) => from !== clientsHost);
  const internalLinks = nodeLinks.filter((link) => !isStandbyLink(link, links, stores));
  const clientLinks = links.filter(({ from }) => from === clientsHost);
  const whyNot = obstacles(plan, resolved, topology);
  const hostsOf = (name: string): readonly string[] =>
    roles.find((role) => role.name === name)?.nodes ?? [name];
  const aimAt = (fault: Fault, targets: readonly UsedLink[]): Fault => {
    const hosts = (end: 'from' | 'to') => [
      ...new Set(targets.flatMap((link) => hostsOf(link[end]))),
    ];
    const aim = { target: 'all', order: hosts('to'), senders: hosts('from') };
    return { ...fault, value: { ...fault.value, ...aim } };
  };
  const onRoles = (name: keyof typeof roleFaults, targets: readonly RoleNodes[]) =>
    targets.map((role) => {
      const fault = roleFaults[name](role);
      return { ...fault, step: stepAt(name, role.name), why: whyNot(fault, role.name) };
    });
  const onLinks = (name: keyof typeof linkFaults, targets: readonly UsedLink[]) =>
    targets.map((link) => ({
      ...aimAt(linkFaults[name](link, !traitsOf(plan.runtime).isVirtual), [link]),
      step: stepAt(name, link.from, link.to),
      why:
        whyNot(linkFaults[name](link), link.from, link.to) ??
        (name === 'error-reply' ? whyNoErrors(link) : undefined),
    }));
  const onClients = (name: string, fault: Fault, why = whyNot(fault)) => ({
    ...fault,
    step: { id: name, fault: name, target: clientsHost },
    why,
  });
  const stallable = rulesOf(plan).listsStalls ? nodeLinks : [];
  const onReplicas = Array.from(
    Map.groupBy(
      stallable.filter(({ replicates }) => replicates),
      ({ from }) => from,
    ),
    ([replica, streams]): Candidate => {
      const reasons = streams.map(({ to }) => whyNot(lag, replica, to));
      const why = reasons.includes(undefined) ? undefined : reasons[0];
      return { ...aimAt(lag, streams), step: stepAt('lag', replica), why };
    },
  );
  const onLeases = (link: UsedLink): Candidate => {
    const { fault, whyOptional } = leasePlanOf(link.leases!);
    const step = stepAt('lease', link.from, link.to);
    const candidate = { ...aimAt(fault, [link]), step, why: whyNot(fault, link.from, link.to) };
    if (candidate.why || !whyOptional || resolved.sweep?.only) return candidate;
    return {
      ...candidate,
      why: whyOptional,
      flags: `--nemesis sweep --option ${sweepOnly}=${step.id}`,
    };
  };
  // The `give-up` step slows the internal links that allow it, or else those of the clients.
  const slowed = [internalLinks, clientLinks]
    .map((group) => group.filter(({ from, to }) => !whyNot(giveUp, from, to)))
    .find((group) => group.length > 0);
  return [
    ...onRoles('restart', services),
    ...onRoles('kill', services),
    ...onReplicas,
    // Lost replies leave leases without an owner, which stay taken until they expire.
    ...stallable.filter(({ leases = [] }) => leases.length > 0).map(onLeases),
    ...onLinks('lost-reply', internalLinks),
    onClients('duplicate', duplicate),
    ...onLinks('error-reply', internalLinks),
    onClients('give-up', aimAt(giveUp, slowed ?? []), slowed ? undefined : 'no link allows faults'),
    ...onLinks('slow', internalLinks),
    ...onLinks('reset', internalLinks),
    ...onLinks('lost-reply', clientLinks),
    ...onRoles('kill', stores),
    ...onRoles('pause', [...services, ...stores]),
    ...onRoles('restart', stores),
  ];
}

/**
 * Whether the link only feeds a database's replica. Its faults would test the database, unlike
 * those of a service that follows the stream.
 */
function isStandbyLink(
  { from, to, protocol, replicates }: UsedLink,
  links: readonly UsedLink[],
  stores: readonly RoleNodes[],
): boolean {
  if (replicates !== true || from === to || isServiceCall(protocol)) return false;
  const isQueried = links.some((each) => each.to === from && isSql(each.protocol));
  return isQueried || stores.some(({ name }) => name === from);
}

const stepAt = (fault: string, ...roles: readonly string[]): SweepStep => ({
  id: [fault, ...roles].join(':'),
  fault,
  target: roles.join(' → '),
});

/** Returns a function that says why a fault cannot hit a role, or its link to `receiver`. */
const obstacles =
  ({ runtime }: Plan, resolved: ResolvedPlan, topology: Topology) =>
  ({ family }: Fault, role?: string, receiver?: string): string | undefined => {
    const spared = reachOf(nemeses[family], resolved.system, topology).roles.find(
      (each) =>
        !each.faults && (each.name === role || (each.name === receiver && !each.linkFaults)),
    );
    if (spared)
      return spared.why ?? `${spared.name} has faults: ${spared.linkFaults ? "'links'" : false}`;
    if (!suitsWorkload(nemeses[family], resolved.workload))
      return 'the workload declares no action idempotent';
    return resolved.nemeses.some((each) => each.family === family)
      ? undefined
      : `the runtime ${runtime} cannot inject it into this system`;
  };

function whyNoErrors({ protocol, writes }: UsedLink): string | undefined {
  if (protocol === undefined) return 'dsp cannot read this link';
  if (isServiceCall(protocol)) return undefined;
  if (!isSql(protocol)) return 'only HTTP and SQL get errors';
  return writes > 0 ? undefined : 'the link carried no write';
}

/** Lists the roles that listen but had no traffic, so that their links get no steps. */
const idleRoles = ({ roles }: Topology, links: readonly UsedLink[]): NotTried =>
  roles
    .filter(({ job, listens }) => listens && !job)
    .filter(({ name }) => links.every(({ from, to }) => from !== name && to !== name))
    .map(({ name }) => Object.assign(stepAt('lost-reply', name), { why: 'its links were idle' }));

/** Lists the faults that a sweep leaves out, with the flags that run them. */
const optInFaults = ({ roles }: Topology, links: readonly UsedLink[]): NotTried =>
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
