/**
 * The trials of one subject that remain to be run, with the likeliest to find a bug first. A
 * subject is one request or a pair, and an actor is the index of a request in it. A trial runs the
 * subject with a disturbance: a failed statement, or a race that pauses (preempts) a request at
 * planned statements. Each subject gets a short first round, and a second one for the rest.
 *
 * The queue is planned from the statements of undisturbed executions: first from the initial
 * survey, and again from each new set of references, the runs that trials are compared with. It
 * remembers the finished trials, so that replanning does not repeat them. With `--preemptions`
 * above 1, each finished race adds its deeper races.
 */
import type { Coverage, Disturbance, Observation, References } from '../core/model/explore.ts';
import {
  commonStatements,
  failuresOf,
  lastTurnOf,
  type PlannedTrial,
  racesOf,
  trialRanks,
} from './disturbances.ts';
import { type DatabaseSchema, type Footprint, footprintOf } from './footprint.ts';
import { interventionsOf, jobRacesOf } from './job-trials.ts';
import { leaseRacesOf } from './leases.ts';
import type { PlannedSubject } from './subjects.ts';

/** The first round runs at most this many likely trials of a subject. */
const firstRoundTrialsMax = 6;
/**
 * The first round finishes a queue that is this short, because a second round would need about as
 * many executions for its references.
 */
const shortQueueLength = 12;

export class TrialQueue {
  readonly subject: PlannedSubject;
  /** One action's earlier requests stop the other's, so the pair cannot race. */
  isUnreachable = false;
  readonly #schema: DatabaseSchema;
  /** The most preemptions that one race may have. */
  readonly #preemptions: number;
  /** The finished trials, by the JSON of their disturbance, and whether it fired. */
  readonly #done = new Map<string, boolean>();
  /** The ids of the statements that finished failure trials have targeted. */
  readonly #failedStatements = new Set<string>();
  #remaining: PlannedTrial[] = [];
  /** By actor, the tables and servers that the request reads and writes. */
  #footprints: Footprint[] = [];

  /** The nodes that a trial may kill. */
  readonly #killable: readonly string[];
  /** The trials of background work that did not fire, by the JSON of their disturbance. */
  readonly #dropped = new Set<string>();

  constructor(
    subject: PlannedSubject,
    schema: DatabaseSchema,
    preemptions: number,
    killable: readonly string[] = [],
  ) {
    this.#killable = killable;
    this.subject = subject;
    this.#schema = schema;
    this.#preemptions = preemptions;
    this.plan({ alone: subject.requests.map(({ observed }) => [observed]), serial: [] });
  }

  get isEmpty(): boolean {
    return this.#remaining.length === 0;
  }

  get coverage(): Coverage {
    const { id, requests } = this.subject;
    const remainingTargets = this.#remaining.flatMap(({ disturbance }) =>
      disturbance.kind === 'race' ? [] : disturbance.statement,
    );
    return {
      subject: id,
      kind: requests.length === 1 ? 'failures' : 'races',
      tried: [...this.#done.values()].filter(Boolean).length,
      planned: this.#done.size + this.#remaining.length,
      statements: this.#failedStatements.union(new Set(remainingTargets)).size,
    };
  }

  /** Replaces the remaining trials with those that these undisturbed executions allow. */
  plan({ alone, serial }: Pick<References, 'alone' | 'serial'>): void {
    // The serial orders count too, because a request may take another path when it comes second.
    const serialStatements = serial.flat().flatMap(({ statements }) => statements);
    this.#footprints = alone.map((runs, actor) => {
      const { rows, statements } = runs[0]!;
      const all = [...statements, ...serialStatements.filter((each) => each.actor === actor)];
      return footprintOf({ rows, statements: all }, this.#schema);
    });
    // A request and its duplicate are identical, so only one of them needs to go first.
    const runsByFirstActor = alone.slice(0, this.subject.isDuplicate ? 1 : 2);
    const trials = runsByFirstActor.flatMap((runs, first) => {
      const statements = commonStatements(runs);
      if (alone.length === 1)
        return interventionsOf(statements, this.#killable, this.#schema).concat(
          failuresOf(statements),
        );
      const other = this.#footprints[1 - first]!;
      const races = racesOf({ kind: 'race', first, switches: [] }, statements, other, this.#schema);
      const hasSlowWork = this.subject.requests[first]!.work?.pace !== undefined;
      const jobRaces = hasSlowWork ? jobRacesOf(first, statements, other, this.#schema) : [];
      return races.concat(leaseRacesOf(races, statements), jobRaces);
    });
    // Races with several preemptions come from finished trials, so they must be kept.
    const deeperRaces = this.#remaining.filter(({ rank }) => rank > trialRanks.other);
    this.#remaining = [...trials, ...deeperRaces]
      .filter(({ disturbance }) => !this.#done.has(JSON.stringify(disturbance)))
      .filter(({ disturbance }) => !this.#dropped.has(JSON.stringify(disturbance)))
      .toSorted((a, b) => a.rank - b.rank);
  }

  /** The next trial's disturbance, or undefined if no more are due in this round. */
  peek(isFirstRound: boolean): Disturbance | undefined {
    const [next] = this.#remaining;
    if (next === undefined) return undefined;
    const isLikely = next.rank < trialRanks.other && this.#done.size < firstRoundTrialsMax;
    const isDue = !isFirstRound || isLikely || this.#remaining.length <= shortQueueLength;
    return isDue ? next.disturbance : undefined;
  }

  /** Removes the next trial. `observed` is undefined if its disturbance did not fire. */
  markDone(observed: Observation | undefined): void {
    const { disturbance } = this.#remaining.shift()!;
    this.#done.set(JSON.stringify(disturbance), observed !== undefined);
    if (disturbance.kind !== 'race') {
      this.#failedStatements.add(disturbance.statement);
    } else if (
      observed !== undefined &&
      !disturbance.isInside &&
      !disturbance.stallsJob &&
      disturbance.switches.length < this.#preemptions
    ) {
      // Plan one more preemption, within the statements that ran after the race's last one.
      const lastTurn = lastTurnOf(disturbance, observed.statements);
      const other = this.#footprints[1 - (lastTurn[0]?.actor ?? 0)]!;
      this.#remaining.push(...racesOf(disturbance, lastTurn, other, this.#schema));
    }
  }

  /** Removes the next trial from the plan too. The caller lists it as not tested. */
  drop(): void {
    this.#dropped.add(JSON.stringify(this.#remaining.shift()!.disturbance));
  }

  /** Drops all remaining trials, for a pair whose two requests cannot both be reached. */
  clear(): void {
    this.isUnreachable = true;
    this.#remaining = [];
  }
}
