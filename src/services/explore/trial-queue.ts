/**
 * The trials of one subject that remain to be run, with the likeliest to find a bug first. A
 * subject is one request or a pair, and an actor is the index of a request in it. A trial runs the
 * subject with a disturbance: a failed statement, or a race that pauses (preempts) a request at
 * planned statements.
 *
 * The queue is planned from the statements of undisturbed executions: first from the initial
 * survey, and again from each new set of references, the runs that trials are compared with. It
 * remembers the finished trials, so that replanning does not repeat them. With `--preemptions`
 * above 1, each finished race adds its deeper races. Unless the depth is `all`, it keeps one trial
 * of each class of equivalent ones (`reduction.ts`).
 */
import {
  type Actor,
  type Coverage,
  type Disturbance,
  type ExploreSettings,
  isInjectedFailure,
  type Observation,
  type Race,
  type References,
  type Statement,
} from '../../core/model/explore.ts';
import { Conflicts } from './conflicts.ts';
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
import { inOrderOfRank, rankFailures, rankRaces, requiredTrialsOf } from './ranking.ts';
import { reduceFailures, reduceRaces, switchesBehindLock } from './reduction.ts';
import type { PlannedSubject } from './subjects.ts';

/** A round runs each subject's likeliest trial, a few more likely ones, or all that are left. */
export type Round = 'first' | 'likely' | 'rest';

/** By the end of the round `likely`, a subject has had at most this many trials. */
const likelyTrialsMax = 6;
/**
 * That round finishes a queue that is this short, because another round would need about as many
 * executions for its references.
 */
const shortQueueLength = 8;

type Runs = Pick<References, 'alone' | 'serial'>;

/** The actor whose request is sent first. */
export const leaderOf = (disturbance: Disturbance | undefined): Actor =>
  disturbance?.kind === 'race' ? disturbance.first : 0;

const keyOfTrial = (disturbance: Disturbance): string => JSON.stringify(disturbance);

export class TrialQueue {
  readonly subject: PlannedSubject;
  /** One action's earlier requests stop the other's, so the pair cannot race. */
  isUnreachable = false;
  /** How many trials are left out, because another one stands for them. */
  reducedCount = 0;
  readonly #schema: DatabaseSchema;
  readonly #settings: Pick<ExploreSettings, 'preemptions' | 'depth'>;
  /** The nodes that a trial may kill. */
  readonly #killable: readonly string[];
  /** The finished trials, by their key, and whether they fired. */
  readonly #done = new Map<string, boolean>();
  /** The keys of the trials of background work that did not fire. */
  readonly #dropped = new Set<string>();
  /** The keys of the races that a finished race has shown to be equivalent to it. */
  readonly #covered = new Set<string>();
  /** The ids of the statements that finished failure trials have targeted. */
  readonly #failedStatements = new Set<string>();
  #remaining: PlannedTrial[] = [];
  /** What `--depth first` runs besides the likeliest trial. */
  #required: ReadonlySet<PlannedTrial> = new Set();
  /** By actor, the tables and servers that the request reads and writes. */
  #footprints: Footprint[] = [];
  /** By actor, what the request sends when it is alone. */
  #statements: Statement[][] = [];

  constructor(
    subject: PlannedSubject,
    schema: DatabaseSchema,
    settings: Pick<ExploreSettings, 'preemptions' | 'depth'>,
    killable: readonly string[] = [],
  ) {
    this.#killable = killable;
    this.subject = subject;
    this.#schema = schema;
    this.#settings = settings;
    this.plan({ alone: subject.requests.map(({ observed }) => [observed]), serial: [] });
  }

  /** How many of the remaining trials the depth allows. */
  get dueCount(): number {
    return this.#settings.depth === 'first' ? this.#firstPass.length : this.#remaining.length;
  }

  get #firstPass(): PlannedTrial[] {
    return this.#remaining.filter(
      (trial, index) => this.#required.has(trial) || (index === 0 && this.#done.size === 0),
    );
  }

  get isEmpty(): boolean {
    return this.dueCount === 0;
  }

  get coverage(): Coverage {
    const { id, requests } = this.subject;
    const { dueCount } = this;
    const remainingTargets = this.#remaining
      .slice(0, dueCount)
      .flatMap(({ disturbance }) => (disturbance.kind === 'race' ? [] : disturbance.statement));
    return {
      subject: id,
      kind: requests.length === 1 ? 'failures' : 'races',
      tried: [...this.#done.values()].filter(Boolean).length,
      planned: this.#done.size + dueCount,
      ...(this.#settings.depth === 'first' && { skipped: this.#remaining.length - dueCount }),
      statements: this.#failedStatements.union(new Set(remainingTargets)).size,
    };
  }

  /** Replaces the remaining trials with those that these undisturbed executions allow. */
  plan(runs: Runs): void {
    this.#statements = runs.alone.map((each) => commonStatements(each));
    this.#footprints = runs.alone.map(([run], actor) =>
      footprintOf({ rows: run!.rows, statements: allStatementsOf(actor, runs) }, this.#schema),
    );
    this.reducedCount = 0;
    // A request and its duplicate are identical, so only one of them needs to go first.
    const leaders = this.subject.isDuplicate ? [0] : [0, 1];
    const trials =
      runs.alone.length === 1
        ? this.#planFailures(runs)
        : leaders.flatMap((first) => this.#planRaces(first, runs));
    // Races with several preemptions come from finished trials, so they must be kept.
    const deeperRaces = this.#remaining.filter(({ rank }) => rank > trialRanks.other);
    const open = [...trials, ...deeperRaces, ...this.#orphanedFailures()].filter(
      ({ disturbance }) => {
        const key = keyOfTrial(disturbance);
        return !this.#done.has(key) && !this.#dropped.has(key);
      },
    );
    this.#remaining = inOrderOfRank(open);
    if (this.#settings.depth === 'first') {
      this.#required = new Set(requiredTrialsOf(inOrderOfRank(trials), this.subject));
      this.#remaining = [...new Set([...this.#firstPass, ...this.#remaining])];
    }
    this.#removeCovered();
  }

  /**
   * The remaining failures of a statement that the request has not sent since it failed, as after
   * a switch to a fallback. They stay planned, so that the result shows that they did not fire.
   */
  #orphanedFailures(): PlannedTrial[] {
    const hasSlowWork = this.subject.requests.some(({ work }) => work?.pace);
    const sent = new Set(this.#statements.flat().map(({ id }) => id));
    const vanished = this.#failedStatements.difference(sent);
    // The statements of workers vary with their timers.
    if (hasSlowWork) return [];
    return this.#remaining.filter(
      ({ disturbance }) => isInjectedFailure(disturbance) && vanished.has(disturbance.statement),
    );
  }

  #planFailures({ alone }: Runs): PlannedTrial[] {
    const statements = this.#statements[0]!;
    const all = failuresOf(statements);
    const failures = this.#settings.depth === 'all' ? all : reduceFailures(all, statements);
    this.reducedCount += all.length - failures.length;
    const trials = [...interventionsOf(statements, this.#killable, this.#schema), ...failures];
    return rankFailures(trials, { statements, rows: alone[0]![0]!.rows }, this.#schema);
  }

  #planRaces(first: Actor, runs: Runs): PlannedTrial[] {
    const schema = this.#schema;
    const statements = this.#statements[first]!;
    const other = this.#footprints[1 - first]!;
    const [own, others] = [first, 1 - first].map((actor) => ({
      statements: this.#statements[actor]!,
      rows: runs.alone[actor]![0]!.rows,
    }));
    const unranked = racesOf({ kind: 'race', first, switches: [] }, statements, other, schema);
    const all = rankRaces(unranked, own!, others!, schema);
    let races = all;
    if (this.#reducesRaces) {
      const conflicts = Conflicts.inRuns(
        allStatementsOf(1 - first, runs),
        statements,
        runs,
        schema,
      );
      races = reduceRaces(all, statements, conflicts);
    }
    this.reducedCount += all.length - races.length;
    const hasSlowWork = this.subject.requests[first]!.work?.pace !== undefined;
    const jobRaces = hasSlowWork ? jobRacesOf(first, statements, other, schema) : [];
    return races.concat(leaseRacesOf(races, statements), jobRaces);
  }

  /** The reduction assumes that the second request runs until it ends or waits for a lock. */
  get #reducesRaces(): boolean {
    return this.#settings.depth !== 'all' && this.#settings.preemptions === 1;
  }

  /** The disturbances of the trials that this round would still run, in order. */
  dueIn(round: Round): Disturbance[] {
    const isLimited = round === 'likely' && this.#remaining.length > shortQueueLength;
    const trialsMax = round === 'first' ? 1 : isLimited ? likelyTrialsMax : Infinity;
    return this.#remaining
      .slice(0, Math.max(0, Math.min(this.dueCount, trialsMax - this.#done.size)))
      .filter(({ rank }) => !isLimited || rank < trialRanks.other)
      .map(({ disturbance }) => disturbance);
  }

  /** The next trial's disturbance, or undefined if no more are due in this round. */
  peek(round: Round): Disturbance | undefined {
    const [next] = this.dueIn(round);
    return next === this.#remaining[0]?.disturbance ? next : undefined;
  }

  /** Removes the next trial. `observed` is undefined if its disturbance did not fire. */
  markDone(observed: Observation | undefined): void {
    const { disturbance } = this.#remaining.shift()!;
    this.#done.set(keyOfTrial(disturbance), observed !== undefined);
    if (disturbance.kind !== 'race') this.#failedStatements.add(disturbance.statement);
    else if (observed !== undefined && !disturbance.isInside && !disturbance.stallsJob)
      this.#learnFromRace(disturbance, observed);
  }

  #learnFromRace(race: Race, { statements }: Observation): void {
    if (this.#reducesRaces) {
      const own = this.#statements[race.first]!;
      for (const id of switchesBehindLock(race, statements, own, this.#schema))
        this.#covered.add(keyOfTrial({ ...race, switches: [id] }));
      this.#removeCovered();
    } else if (race.switches.length < this.#settings.preemptions) {
      // Plan one more preemption, within the statements that ran after the race's last one.
      const lastTurn = lastTurnOf(race, statements);
      const other = this.#footprints[1 - (lastTurn[0]?.actor ?? 0)]!;
      this.#remaining.push(...racesOf(race, lastTurn, other, this.#schema));
    }
  }

  #removeCovered(): void {
    const open = this.#remaining.filter((each) => !this.#covered.has(keyOfTrial(each.disturbance)));
    this.reducedCount += this.#remaining.length - open.length;
    this.#remaining = open;
  }

  /** Removes the next trial from the plan too. The caller lists it as not tested. */
  drop(): void {
    this.#dropped.add(keyOfTrial(this.#remaining.shift()!.disturbance));
  }

  /** Drops all remaining trials, for a pair whose two requests cannot both be reached. */
  clear(): void {
    this.isUnreachable = true;
    this.reducedCount = 0;
    this.#remaining = [];
  }
}

/** The serial orders count too, because a request may take another path when it comes second. */
const allStatementsOf = (actor: Actor, { alone, serial }: Runs): Statement[] => [
  ...alone[actor]![0]!.statements,
  ...serial.flat().flatMap(({ statements }) => statements.filter((each) => each.actor === actor)),
];
