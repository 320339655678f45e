/** Finds out which roles of a running system name a leader. */
import { isReplicated } from '../../nemeses/roles.ts';
import type { Link } from '../core/model/ids.ts';
import { jointRoleOf } from '../core/model/seen-traffic.ts';
import type { RoleNodes } from '../core/model/topology.ts';
import type { ActiveRun } from '../run/phases/active-run.ts';
import type { StepControls } from './controls.ts';
import type { SweptSystem } from './planner/system.ts';

/** The calm step may end during an election. */
const electionSecondsMax = 3;

export class LeaderSurvey {
  readonly #controls: StepControls;
  readonly #hasLeader = new Map<string, boolean>();
  readonly #withKeyLeaders = new Set<string>();
  readonly #withGenerations = new Set<string>();

  constructor(controls: StepControls) {
    this.#controls = controls;
  }

  /** Asks each replicated role once. `used` may show a joint role. */
  async systemOf(
    { plan, resolved, cluster, ruleWatch }: ActiveRun,
    used: readonly Link[] | undefined,
  ): Promise<SweptSystem> {
    const { topology, unavailable = {} } = cluster;
    const joint = used && jointRoleOf(topology, used);
    const roles = [...topology.roles.filter(isReplicated), ...(joint ? [joint] : [])];
    for (const role of resolved.system.leaderless === true ? [] : roles)
      if (!this.#hasLeader.has(role.name))
        this.#hasLeader.set(role.name, await this.#namesLeader(role));
    return {
      plan,
      resolved,
      topology,
      used,
      unavailable,
      hasLeader: ({ name }) => this.#hasLeader.get(name) === true,
      hasKeyLeaders: ({ name }) => this.#withKeyLeaders.has(name),
      hasEvent: (name, { nodes }) => (ruleWatch?.countSince(new Map(), [name], nodes) ?? 0) > 0,
      hasGenerations: ({ nodes }) => nodes.some((node) => this.#withGenerations.has(node)),
    };
  }

  async #namesLeader(role: RoleNodes): Promise<boolean> {
    const { environment } = this.#controls;
    const isKnown = async (): Promise<boolean> => (await environment.leaderOf(role)) !== undefined;
    if (!(await this.#controls.waitFor(isKnown, electionSecondsMax))) return false;
    const ask = () => Promise.all(role.nodes.map((node) => environment.statusOf(node)));
    let statuses = await ask();
    // On a busy host all may time out, which does not show that they report no generation.
    if (!statuses.some(Boolean)) {
      const hasReplied = async (): Promise<boolean> => (statuses = await ask()).some(Boolean);
      const secondsMax = this.#controls.timings.recoverySecondsMax();
      if (!(await this.#controls.waitFor(hasReplied, secondsMax))) return true;
    }
    if (statuses.some((status) => status?.leaders)) this.#withKeyLeaders.add(role.name);
    for (const status of statuses)
      if (status !== undefined && status.generation > 0) this.#withGenerations.add(status.node);
    return true;
  }
}
