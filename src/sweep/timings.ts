/** Derives the waits of a sweep from how long its cluster takes to start and to elect a leader. */
import type { RoleNodes } from '../core/model/topology.ts';
import type { StepEnvironment } from './environment.ts';

/** Longer than common election timeouts. */
const outageSecondsMin = 2;
/** Election timeouts are random, commonly up to twice their minimum. */
const electionMargin = 1.5;

export class Timings {
  /** The roles whose followers were seen to refuse all votes while they have a leader. */
  readonly loyalRoles = new Set<string>();
  /** The roles that replaced their leader neither in an earlier step nor for a scenario. */
  readonly rolesWithoutElection = new Set<string>();
  readonly #environment: StepEnvironment;
  /** By role, the seconds from each loss of a leader until the nodes named another. */
  readonly #elections = new Map<string, number[]>();
  readonly #quickestElections = new Map<string, number>();
  readonly #rolesWithoutFailover = new Set<string>();

  constructor(environment: StepEnvironment) {
    this.#environment = environment;
  }

  /** Takes over the measurements of the cluster that this one replaces. */
  inherit(earlier: Timings): void {
    for (const [role, seconds] of earlier.#elections) this.#elections.set(role, seconds);
    for (const role of earlier.#rolesWithoutFailover) this.#rolesWithoutFailover.add(role);
  }

  noteElection({ name }: RoleNodes, seconds: number): void {
    if (this.#environment.provesSteps)
      this.#elections.set(name, [...(this.#elections.get(name) ?? []), seconds]);
  }

  /** Only scenarios measure this. Other steps begin to count after the probes of their cut. */
  noteStagedElection({ name }: RoleNodes, seconds: number): void {
    this.#quickestElections.set(
      name,
      Math.min(seconds, this.#quickestElections.get(name) ?? seconds),
    );
  }

  quickestElectionSeconds({ name }: RoleNodes): number | undefined {
    return this.#quickestElections.get(name);
  }

  noteNoFailover({ name }: RoleNodes): void {
    this.#rolesWithoutFailover.add(name);
  }

  /** False if the role has lost its leader, and has never replaced one. */
  mayFailOver({ name }: RoleNodes): boolean {
    return this.#elections.has(name) || !this.#rolesWithoutFailover.has(name);
  }

  /** How long a fault must last for the role's nodes to react to it. */
  outageSeconds({ name }: RoleNodes): number {
    const sorted = (this.#elections.get(name) ?? []).toSorted((a, b) => a - b);
    const median = sorted[sorted.length >> 1] ?? 0;
    const { recoveryBoundSeconds } = this.#environment;
    return Math.max(outageSecondsMin, Math.min(electionMargin * median, recoveryBoundSeconds));
  }

  /** How long to wait for a failover. The whole bound is spent in vain at most once per role. */
  failoverSecondsMax(role: RoleNodes): number {
    if (!this.#rolesWithoutFailover.has(role.name)) return this.#environment.recoveryBoundSeconds;
    const slowest = Math.max(0, ...(this.#elections.get(role.name) ?? []));
    return Math.max(outageSecondsMin, 2 * slowest);
  }

  /** How long to wait for a failover that a fault may or may not cause. */
  electionSecondsMax(role: RoleNodes): number {
    const elections = this.#elections.get(role.name);
    const boundSeconds = this.failoverSecondsMax(role);
    if (elections === undefined) return boundSeconds;
    return Math.min(boundSeconds, Math.max(outageSecondsMin, 2 * Math.max(...elections)));
  }

  /** How long to wait for clients to be served by nodes that have just been restarted. */
  restartSecondsMax(): number {
    const environment = this.#environment;
    const startSeconds = environment.provesSteps ? environment.startSeconds() : 0;
    return environment.recoveryBoundSeconds + startSeconds;
  }
}
