/**
 * Selects the nodes that a trial starts. Replicas have nearly the same state as the node at the
 * point, so a majority with that node shows as much as all, and leans on it more.
 */
import type { NodeId } from '../../../core/model/ids.ts';
import { areSettled } from '../../../core/model/roles.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import type { StepControls } from '../../controls.ts';
import { survivesOneLoss } from '../../planner/system.ts';

/** A trial without some nodes. It can only pass: anything else is left to one with all nodes. */
export interface Majority {
  readonly absent: readonly NodeId[];
  /** The system may need the absent nodes, so no wait is longer than this. */
  readonly secondsMax: number;
}

/** Some systems wait for a missing member, as etcd does for a whole election timeout. */
const slowdownMax = 1.5;

export class Majorities {
  readonly #controls: StepControls;
  /** The roles of which a majority is enough. */
  #roles: readonly RoleNodes[] = [];
  readonly #recoverySeconds = { all: [] as number[], majority: [] as number[] };

  constructor(controls: StepControls) {
    this.#controls = controls;
  }

  /** Call it after a trial with all nodes. */
  begin(): void {
    this.#roles = rolesWithSpareNodes(this.#controls);
  }

  giveUp(): void {
    this.#roles = [];
  }

  /** Undefined if the trial needs all nodes. */
  for(suspect: NodeId): Majority | undefined {
    if (this.#roles.length === 0) return undefined;
    const { all, majority } = this.#recoverySeconds;
    const outages = this.#roles.map((role) => this.#controls.timings.outageSeconds(role));
    return {
      absent: spareNodes(this.#roles, suspect, majority.length),
      secondsMax: 2 * Math.max(0, ...all) + Math.max(...outages),
    };
  }

  /** `seconds` is undefined if the nodes accepted no write. */
  noteRecovery(seconds: number | undefined, startedOn: Majority | undefined): void {
    if (seconds === undefined) return;
    const { all, majority } = this.#recoverySeconds;
    (startedOn ? majority : all).push(seconds);
    if (meanOf(majority) > slowdownMax * meanOf(all)) this.giveUp();
  }
}

const meanOf = (numbers: readonly number[]): number =>
  numbers.reduce((sum, each) => sum + each, 0) / numbers.length;

/** The roles that the sweep expects to work without some of their nodes. */
const rolesWithSpareNodes = ({ environment, timings }: StepControls): RoleNodes[] =>
  environment.faultRoles.filter(
    (role) =>
      survivesOneLoss(role) &&
      timings.mayFailOver(role) &&
      environment.nodesAllowing({ family: 'kill', target: 'leader', role }).length > 0,
  );

/** The largest minority of each role, without `suspect`. With each `turn`, others are spare. */
export const spareNodes = (
  roles: readonly Pick<RoleNodes, 'nodes'>[],
  suspect: NodeId,
  turn: number,
): NodeId[] =>
  roles.flatMap(({ nodes }) => {
    const others = nodes.filter((node) => node !== suspect);
    const length = Math.floor((nodes.length - 1) / 2);
    return Array.from({ length }, (_, index) => others[(turn + index) % others.length]!);
  });

/** The run as if it lacked these nodes, so that nothing starts them or waits for them. */
export function withoutNodes(run: ActiveRun, absent: readonly NodeId[]): ActiveRun {
  if (absent.length === 0) return run;
  const { nodes, topology } = run.cluster;
  const ids = nodes.ids.filter((node) => !absent.includes(node));
  const haveSettled = async (): Promise<boolean> => {
    const responses = await Promise.all(ids.map((node) => nodes.status(node)));
    const statuses = responses.filter((status) => status !== undefined);
    return areSettled({ system: run.resolved.system, topology }, ids, statuses);
  };
  return { ...run, cluster: { ...run.cluster, nodes: { ...nodes, ids, areSettled: haveSettled } } };
}
