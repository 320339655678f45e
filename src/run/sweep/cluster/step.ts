/** A step of a cluster's sweep, and what it can do while it runs. */
import type { NodeId } from '../../../core/model/ids.ts';
import type { SweepStep } from '../../../core/model/sweep.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';

export interface ClusterStep {
  readonly step: SweepStep;
  /** The nemeses that it uses. */
  readonly families: readonly string[];
  /** The role whose nodes it targets; absent if its nemeses choose. */
  readonly role?: RoleNodes;
  /** The simpler step whose crash it includes, such as `kill:all`. Skipping that skips it too. */
  readonly crash?: string;
  /** It tests nothing unless the role has a leader. */
  readonly needsLeader?: boolean;
  /** Injects its faults and heals them. The sweep then waits for recovery. */
  readonly run: (controls: StepControls) => Promise<void>;
  /** Present if the nodes may change their files in ways that the calm step does not show. */
  readonly trigger?: Trigger;
}

/** Something that makes nodes change their files, so that they can be crashed while they do. */
export type Trigger = (controls: StepControls) => Promise<PreparedTrigger>;

export interface PreparedTrigger {
  /** The nodes whose files will change. */
  readonly nodes: readonly NodeId[];
  /** It can fire again after it has finished. */
  readonly mayRepeat?: true;
  /** Begins the change. With `mayFail`, a crash is about to interrupt it. */
  fire(mayFail: boolean): Promise<void>;
  /** Called when all nodes are up again. Waits for the change to end, and cleans up. */
  finish(hasCrashed: boolean): Promise<void>;
}

/** The members of a role at the moment. */
export interface RoleMembers {
  readonly leader: NodeId | undefined;
  /** All nodes: the followers in an order drawn from the seed, and then the leader. */
  readonly order: readonly NodeId[];
  /** The field that names the role in a fault; empty in a system without roles. */
  readonly scope: { readonly role?: string };
}

/** Every promise rejects when the run is interrupted, which ends the step. */
export interface StepControls {
  /** Injects a fault. The step is a miss unless it is confirmed, or begins and `mayFail`. */
  start(family: string, value: object, mayFail?: boolean): Promise<void>;
  stop(family: string): Promise<void>;
  /** Records why the step has not tested what it is meant to. */
  miss(why: string): void;
  /** Raises the rate of the load until `calmDown`, or the end of the step. */
  surge(): void;
  /** Lowers the rate until `calmDown`, so that a node can be down without falling behind. */
  lull(): void;
  calmDown(): void;
  wait(seconds: number): Promise<void>;
  /** Resolves with whether the condition became true in time. */
  waitFor(condition: () => boolean | Promise<boolean>, secondsMax: number): Promise<boolean>;
  /** Waits for this many more successful writes. */
  waitForWrites(count: number, secondsMax: number): Promise<boolean>;
  /** Resolves with whether another node than `old` leads the role in time. */
  waitForNewLeader(role: RoleNodes, old: NodeId): Promise<boolean>;
  membersOf(role: RoleNodes): Promise<RoleMembers>;
  /** How often an event has happened at these nodes; undefined if the run does not observe it. */
  countEvent(name: string, nodes: readonly NodeId[]): number | undefined;
  /** The value of a `start` of a nemesis that draws its own. It is the same in every step. */
  faultOf(family: string): { readonly order: readonly NodeId[] };
  /** How long the last confirmed `start` of the nemesis took; undefined if there was none. */
  secondsOfStart(family: string): number | undefined;
  canInject(family: string): boolean;
  /** The nodes that faults may target. */
  readonly faultNodes: readonly NodeId[];
  readonly recoveryBoundSeconds: number;
  /** How long a node must stay down for the workload to judge that. */
  readonly outageSecondsMin: number;
  /** How long the system may stall, if it declares that. */
  readonly stallSecondsMax: number | undefined;
}
