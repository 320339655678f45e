/**
 * A step of a cluster's sweep, as data: a fault, where it hits, and what must be observed for the
 * step to pass. Its name, its needs and its script are all derived from that.
 */
import { isForLeader, type PartitionShapeName } from '../../../nemeses/partition-shapes.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { type CrashKind, crashKindAt, type CrashPoint } from '../../core/faults/crash-point.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { BasicFault } from '../../run/sweeps/skipped-faults.ts';
import type { ScenarioSpec } from '../steps/scenario.ts';
import type { StormFault } from '../steps/storm/storm-fault.ts';

/** What a step may have to observe, besides that its fault hit something. */
const conditions = {
  'write-accepted': 'a write is accepted during the step',
  failover: 'a new leader accepts a write while the old one is down',
  'two-leaders': 'a new leader accepts a write while the old one is still asked',
  'second-leader-hit': "the fault hits the leader's successor too",
  'leader-cut': 'the leader is cut off until it is replaced, or for longer than an election',
  'each-node-cut': 'each node is cut off in turn',
  'follower-behind': 'a write is accepted while the follower is cut off',
  'started-without-name': "a node starts and serves while a peer's name does not resolve",
  'moved-node-needed': 'a write is accepted while every majority needs the moved node',
  'faults-overlap': 'a node crashes repeatedly, and nodes crash during another fault',
  upgraded: 'a write is accepted when every node runs the next version',
} as const;
export type Condition = keyof typeof conditions | 'scenario';

/** What the step must observe, in words. */
export const conditionTextOf = (step: ClusterStep): string =>
  step.fault === 'scenario'
    ? step.scenario.condition
    : conditions[step.observes as keyof typeof conditions];

export type NodeTarget = 'leader' | 'follower' | 'majority' | 'all';

export type ClusterStep = (
  | RoleFault
  | RoleCut
  | ActionFault
  | PointFault
  | ScenarioFault
  | StormFault
) & {
  readonly observes: Condition;
};

export type RoleFault = { readonly role: RoleNodes } & (
  | { readonly fault: CrashKind | 'kill-again'; readonly target: NodeTarget }
  | { readonly fault: 'slow-crash'; readonly crash: CrashKind; readonly target: NodeTarget }
  | { readonly fault: 'pause' | 'clock-ahead' | 'clock-back'; readonly target: NodeTarget }
  | { readonly fault: 'restart' | 'upgrade'; readonly target: 'all' }
  | { readonly fault: 'partition'; readonly target: PartitionShapeName }
  | { readonly fault: 'kill-successor' | 'succession'; readonly target: 'leader' }
  | { readonly fault: 'catch-up' | 'catch-up+kill'; readonly target: 'follower' }
  | { readonly fault: 'unresolved-name'; readonly target: 'minority' }
  | { readonly fault: 'new-address'; readonly target: 'follower' }
  | { readonly fault: 'slow-link' | 'flaky-link'; readonly target: 'peers' | 'clients' }
);

/** Cuts one node of a role, or all of them, from other roles. */
export interface RoleCut {
  readonly fault: 'role-cut';
  readonly role: RoleNodes;
  readonly target: 'one' | 'all';
  readonly from: readonly RoleNodes[];
}

/** A maintenance task or a custom nemesis, which chooses its own nodes. */
export type ActionFault = {
  readonly fault: 'action';
  readonly family: string;
  readonly isOneShot: boolean;
  /** Other faults may hit while it runs. */
  readonly mayOverlap: boolean;
} & (
  | { readonly variant: 'alone' | 'repeat' | 'kill'; readonly role?: undefined }
  | { readonly variant: 'catch-up'; readonly role: RoleNodes }
);

interface ScenarioFault {
  readonly fault: 'scenario';
  readonly scenario: ScenarioSpec;
  readonly role: RoleNodes;
  readonly target: string;
}

export const occasions = ['start', 'stop', 'election'] as const;
export type Occasion = (typeof occasions)[number];

const familiesOfWays = { crash: 'crash-point', fail: 'failed-call', hold: 'hung-call' } as const;
const familiesOfOccasions = { start: 'kill', stop: 'restart', election: 'pause' } as const;
export type PointWay = keyof typeof familiesOfWays;

/** The load leads to its point, unless it has a `source` or an `occasion`. */
export interface PointFault {
  readonly fault: 'crash-point';
  readonly way: PointWay;
  readonly point: CrashPoint;
  /** The step that leads to the point. With a `start`, the crash from which the nodes recover. */
  readonly source?: ClusterStep | undefined;
  readonly occasion?: Occasion | undefined;
  /** The only crash state to try. */
  readonly state?: string | undefined;
  /** Present if the sweep has chosen the step. One that the user has named tries every state. */
  readonly statesMax?: number;
  /** How much longer than usual the load may need to get there. */
  readonly waitSeconds?: number | undefined;
  readonly role?: undefined;
}

export type PointStep = PointFault & { readonly observes: Condition };

/** Whether the nodes may change their files in ways that the calm step does not show. */
export const showsCrashPoints = (step: ClusterStep): boolean =>
  step.fault === 'catch-up' ||
  (step.fault === 'action' && step.variant === 'alone' && step.mayOverlap);

export const needsLeader = (step: ClusterStep): boolean =>
  (step.fault === 'scenario' && step.scenario.needsLeader === true) ||
  ('target' in step && (step.target === 'leader' || isForLeader(step.target)));

/** The nemeses that the step uses. */
export function familiesUsedBy(step: ClusterStep): readonly string[] {
  switch (step.fault) {
    case 'slow-crash':
      return ['slow-disk', step.crash];
    case 'kill-again':
    case 'kill-successor':
    case 'storm':
      return ['kill'];
    case 'clock-ahead':
    case 'clock-back':
      return ['clock'];
    case 'catch-up':
    case 'role-cut':
      return ['partition'];
    case 'catch-up+kill':
      return ['partition', 'kill'];
    case 'unresolved-name':
      return [step.fault, 'kill'];
    case 'new-address':
      return [step.fault, 'kill', 'partition'];
    case 'scenario':
      return [...new Set(step.scenario.faults.map(({ family }) => family))];
    case 'action':
      return [step.family, ...familiesOfVariant[step.variant]];
    case 'crash-point':
      return [
        'crash-point',
        ...(step.way === 'crash' ? [] : [familiesOfWays[step.way]]),
        ...(step.occasion ? [familiesOfOccasions[step.occasion]] : []),
        ...(step.source ? familiesUsedBy(step.source) : []),
      ];
    case 'kill':
    case 'power-loss':
    case 'pause':
    case 'restart':
    case 'upgrade':
    case 'partition':
    case 'succession':
    case 'slow-link':
    case 'flaky-link':
      return [step.fault];
  }
}

const familiesOfVariant = {
  alone: [],
  repeat: [],
  kill: ['kill'],
  'catch-up': ['partition', 'kill'],
} as const;

/** The crash that the step includes. A system that does not survive it cannot pass the step. */
export function crashIn(step: ClusterStep): BasicFault | undefined {
  const { role } = step;
  const kill = (target: NodeTarget): BasicFault => ({ family: 'kill', target, role });
  if (step.fault === 'slow-crash') return { family: step.crash, target: step.target, role };
  if (step.fault === 'kill-again' || step.fault === 'new-address') return kill(step.target);
  // One more node restarts while a minority is down.
  if (step.fault === 'unresolved-name') return kill('majority');
  // Two nodes are down at once.
  if (step.fault === 'kill-successor' && step.role.nodes.length < 5) return kill('majority');
  // An upgrade kills one node after the other.
  if (step.fault === 'upgrade') return kill(isReplicated(step.role) ? 'leader' : 'all');
  if (step.fault === 'action' && step.variant === 'kill') return kill('all');
  if (step.fault !== 'crash-point' || step.way === 'hold') return undefined;
  const needsKill = step.occasion === 'start' || step.way === 'fail';
  return crashAtPointOf(step, needsKill ? 'kill' : crashKindAt(step.point));
}

/** The plain crash that one of this kind at the step's point amounts to. */
export function crashAtPointOf(step: PointFault, family: CrashKind): BasicFault {
  if (step.source?.fault === 'crash-point') return crashAtPointOf(step.source, family);
  const lagging = step.source?.role;
  return { family, target: lagging ? 'follower' : 'all', role: lagging };
}
