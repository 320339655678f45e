/** The steps that only a service has. */
import { nemeses, type NemesisName } from '../../../nemeses/registry.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { stepName } from '../../core/model/step-id.ts';
import { sweepOnly } from '../../core/model/sweep.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { suitsWorkload } from '../../run/plan/families.ts';
import { interleaved } from '../../sweep/planner/order.ts';
import type { SweptSystem, UsedLink } from '../../sweep/planner/system.ts';
import { impossible, type Obstacle, type StepSpec } from '../../sweep/step-spec.ts';
import type { Step, StepDefinition } from '../../sweep/step.ts';
import { effectOnNodes } from '../../sweep/steps/node-targets.ts';
import {
  clientLinksOf,
  defineLinkStep,
  internalLinksOf,
  nodeLinksOf,
  obstacleOnLink,
  onLinks,
  shareForOneOf,
  timedStep,
} from '../../sweep/steps/role-links.ts';
import type { TimedFault } from '../../sweep/timed-fault.ts';
import { isDatabase } from '../../wire/database-addresses.ts';
import { isServiceCall, isSql } from '../../wire/protocols/registry.ts';
import { leasePlanOf } from './steps-leases.ts';

/** A replicated role is hit at its leader. */
const targetOf = (role: RoleNodes, usual: string): string =>
  isReplicated(role) ? 'leader' : usual;

/** The service's own roles come before its stores. */
function rolesOf({ topology, resolved }: SweptSystem): RoleNodes[] {
  const isStore = ({ name }: RoleNodes): number => Number(isDatabase(resolved.system.roles[name]!));
  return topology.roles.filter(({ job }) => !job).toSorted((a, b) => isStore(a) - isStore(b));
}

const onNodes = ({ name, nodes }: RoleNodes, target: string): object => ({
  target,
  role: name,
  order: nodes,
});

function roleTraits(
  family: NemesisName,
  role: RoleNodes,
  target: string,
  system: SweptSystem,
): Partial<StepSpec> {
  return {
    role,
    target,
    faults: [{ family, target, role }],
    effect: effectOnNodes(role, target),
    obstacle: obstacleOnLink(family, { from: role.name }, system),
  };
}

export const roleRestarts: StepDefinition = {
  name: 'restart',
  manuals: [
    {
      table: 'services',
      ids: ['restart:ROLE'],
      what: 'The instances of ROLE are restarted gracefully, one at a time',
      page: 'docs/reference/faults.md#a-deployment',
    },
  ],
  family: 'restarts',
  nemeses: ['restart'],
  steps: (system) =>
    rolesOf(system).map((role) => {
      // One quick restart may find every worker idle between two polls, so it is repeated.
      const fault: TimedFault = {
        family: 'restart',
        value: { order: role.nodes },
        seconds: 0.2,
        repeatSeconds: 1.5,
      };
      return timedStep(
        roleRestarts,
        [role.name],
        fault,
        roleTraits('restart', role, 'all', system),
      );
    }),
};

export const roleKills: StepDefinition = {
  name: 'kill',
  manuals: [
    {
      table: 'services',
      ids: ['kill:ROLE'],
      what: 'All instances of ROLE get SIGKILL, or its leader does if they elect one',
    },
  ],
  family: 'kills',
  nemeses: ['kill'],
  steps: (system) => interleaved(rolesOf(system).map((role) => killsOf(role, system))),
};

/** `kill:ROLE` takes all instances: each is a chance to interrupt a request between two writes. */
function killsOf(role: RoleNodes, system: SweptSystem): Step[] {
  const usual = targetOf(role, 'all');
  const targets =
    role.nodes.length > 1 && role.faults ? [usual, 'all', 'majority', 'one'] : [usual];
  return Array.from(new Set(targets), (target) => {
    const name = {
      id: stepName('kill', role.name, target),
      fault: `kill ${target}`,
      target: role.name,
    };
    const traits = {
      ...roleTraits('kill', role, target, system),
      ...(target !== usual && { name }),
    };
    return timedStep(
      roleKills,
      [role.name],
      { family: 'kill', value: onNodes(role, target), seconds: 0.5 },
      traits,
    );
  });
}

/**
 * One instance pauses for longer than the common timeout of 5 s, while the others take over its
 * locks and jobs.
 */
export const rolePauses: StepDefinition = {
  name: 'pause',
  manuals: [
    { table: 'services', ids: ['pause:ROLE'], what: 'One instance of ROLE freezes for 6 s' },
  ],
  family: 'pauses',
  nemeses: ['pause'],
  steps: (system) =>
    rolesOf(system).map((role) => {
      const target = targetOf(role, 'one');
      const fault: TimedFault = {
        family: 'pause',
        value: onNodes(role, target),
        seconds: 6,
        buildsBacklog: true,
        needsContention: true,
      };
      return timedStep(rolePauses, [role.name], fault, roleTraits('pause', role, target, system));
    }),
};

/** A replica gets nothing from its primary for longer than a short wait or retry would cover. */
export const replicaLags: StepDefinition = {
  name: 'lag',
  manuals: [
    {
      table: 'services',
      ids: ['lag:REPLICA'],
      what: 'The [replica](docs/guides/databases.md#replicas) REPLICA applies no change of its primary for 3 s',
    },
  ],
  family: 'lagging replicas',
  nemeses: ['replica-lag'],
  steps(system) {
    const all = nodeLinksOf(system).filter(({ replicates }) => replicates);
    return Array.from(
      Map.groupBy(all, ({ from }) => from),
      ([replica, streams]) => {
        const fault = onLinks({ family: 'replica-lag', value: {}, seconds: 3 }, streams, system);
        const obstacles = streams.map((link) => obstacleOnLink('replica-lag', link, system));
        return timedStep(replicaLags, [replica], fault, {
          obstacle: obstacles.includes(undefined) ? undefined : obstacles[0],
        });
      },
    );
  },
};

export const expiredLeases = defineLinkStep({
  name: 'lease',
  manuals: [
    {
      table: 'services',
      ids: ['lease:CALLER:CALLEE'],
      what: 'CALLER owns a Redis lock in CALLEE, and stalls until it expires and another request takes it. If the lock lasts over 15 s, the step runs only if you name it',
      page: 'docs/reference/faults.md#expired-leases',
    },
  ],
  family: 'leases',
  nemesis: 'expired-lease',
  links: (system) => nodeLinksOf(system).filter(({ leases = [] }) => leases.length > 0),
  fault: ({ leases }) => leasePlanOf(leases!).fault,
  obstacle({ from, to, leases }, { resolved }) {
    const why = leasePlanOf(leases!).whyOptional;
    if (why === undefined || resolved.sweep?.only) return undefined;
    return {
      cause: 'impossible',
      why,
      flags: `--nemesis sweep --option ${sweepOnly}=${stepName('lease', from, to)}`,
    };
  },
});

export const errorReplies = defineLinkStep({
  name: 'error-reply',
  manuals: [
    {
      table: 'services',
      ids: ['error-reply:CALLER:CALLEE'],
      what: 'CALLER gets [errors](docs/reference/faults.md#injected-errors) from CALLEE, such as a deadlock or HTTP 503',
      page: 'docs/reference/faults.md#injected-errors',
    },
  ],
  family: 'errors',
  nemesis: 'error-reply',
  links: internalLinksOf,
  fault: ({ protocol, requests, writes }) => ({
    value: { share: shareForOneOf(isServiceCall(protocol) ? requests : writes) },
    seconds: 2,
    isSampled: true,
  }),
  obstacle: (link, { resolved }) =>
    resolved.sweep?.only ? undefined : impossible(whyNoErrors(link)),
});

function whyNoErrors({ protocol, writes }: UsedLink): string | undefined {
  if (protocol === undefined) return 'dsp cannot read this link';
  if (isServiceCall(protocol)) return undefined;
  if (!isSql(protocol)) return 'only HTTP and SQL get errors';
  return writes > 0 ? undefined : 'the link carried no write';
}

export const resets = defineLinkStep({
  name: 'reset',
  manuals: [
    {
      table: 'services',
      ids: ['reset:CALLER:CALLEE'],
      what: 'Connections from CALLER to CALLEE break in the middle of a message',
    },
  ],
  family: 'broken links',
  nemesis: 'flaky-link',
  links: internalLinksOf,
  fault: () => ({ value: { kind: 'break', afterBytes: 1000 }, seconds: 1.5 }),
});

/** Makes clients send idempotent actions twice: at once, to another instance, or afterwards. */
export const duplicates: StepDefinition = {
  name: 'duplicate',
  manuals: [
    {
      table: 'services',
      ids: ['duplicate'],
      what: 'Clients send [`idempotent` actions](docs/guides/actions.md#sending-an-action-twice) twice',
    },
  ],
  family: 'duplicates',
  nemeses: ['duplicate-request'],
  steps({ resolved }) {
    const fault: TimedFault = {
      family: 'duplicate-request',
      value: { modes: ['together', 'elsewhere', 'later'] },
      seconds: 2,
    };
    const obstacle: Obstacle = {
      cause: 'unpromised',
      why: 'the workload declares no action idempotent',
    };
    return [
      timedStep(
        duplicates,
        [],
        fault,
        suitsWorkload(nemeses[fault.family], resolved.workload) ? {} : { obstacle },
      ),
    ];
  },
};

/**
 * Makes clients hang up while the service awaits one of the first replies of a dependency: the link
 * is slowed, and the clients' timeout is cut to about one round trip.
 */
export const giveUp: TimedFault = {
  family: 'slow-link',
  value: { kind: 'delay', latencyMs: 100, jitterMs: 80 },
  seconds: 2,
  giveUpMs: 200,
};

/** It slows the internal links that allow it, or else those of the clients. */
export const impatientClients: StepDefinition = {
  name: 'give-up',
  manuals: [
    {
      table: 'services',
      ids: ['give-up'],
      what: 'Dependencies are slow, and clients hang up after 200 ms',
    },
  ],
  family: 'impatient clients',
  nemeses: [giveUp.family],
  steps(system) {
    const slowed = [internalLinksOf(system), clientLinksOf(system)]
      .map((links) => links.filter((link) => !obstacleOnLink(giveUp.family, link, system)))
      .find((links) => links.length > 0);
    const obstacle = slowed || !system.links ? undefined : impossible('no link allows faults');
    return [timedStep(impatientClients, [], onLinks(giveUp, slowed ?? [], system), { obstacle })];
  },
};
