/**
 * What passes between a job and the process that has started it (ADR 52). A job is a shard that
 * gets its steps while the sweep runs, so that further ones can join at any time.
 */
import type { WorkEstimate } from './division.ts';

export interface Failover {
  readonly seconds: number;
  /** The leader's connections stayed open. After a kill, peers may not wait for its lease. */
  readonly isSilent: boolean;
}

/** What a sweep has seen of one role's failovers. */
export interface RoleTimings {
  readonly failovers: readonly Failover[];
  /** A wait for a failover has timed out. */
  readonly hasNoFailover: boolean;
  /** Its leader has stayed throughout a cut that it may survive. */
  readonly hasLastingLeader: boolean;
  /** The seconds within which each election came that a step had given up on. */
  readonly lateElections: readonly number[];
}

export interface MeasuredTimings {
  readonly roles: Readonly<Record<string, RoleTimings>>;
  readonly slowestRecovery: number;
}

export interface WorkRequest {
  /** What the job could begin now, in the order that it prefers. */
  readonly due: readonly WorkEstimate[];
  /** What it will ask for afterwards. */
  readonly later: readonly WorkEstimate[];
  /** The work that comes with bundles besides these, such as the trials of their images. */
  readonly implied: readonly WorkEstimate[];
  readonly timings?: MeasuredTimings;
}

export interface Assignment {
  /** Its place in `due`. If it is absent, other jobs will do all of those. */
  readonly index?: number;
  /** The bundles that other jobs have taken. */
  readonly taken: readonly string[];
  /** The job's own work, and its likely part of the work that nobody has taken. */
  readonly workLeft: number;
  /** What the other jobs have measured. */
  readonly timings: readonly MeasuredTimings[];
}

export class Job {
  readonly #ask: (request: WorkRequest) => Promise<Assignment>;
  readonly #bundles = new Set<string>();

  constructor(ask: (request: WorkRequest) => Promise<Assignment>) {
    this.#ask = ask;
  }

  has(bundle: string): boolean {
    return this.#bundles.has(bundle);
  }

  async next(request: WorkRequest): Promise<Assignment> {
    const assignment = await this.#ask(request);
    if (assignment.index !== undefined) this.#bundles.add(request.due[assignment.index]!.bundle);
    return assignment;
  }

  /** For work after the steps, which the first job to ask gets. */
  async take(bundle: string): Promise<boolean> {
    await this.next({ due: [{ bundle, seconds: 0 }], later: [], implied: [] });
    return this.has(bundle);
  }
}
