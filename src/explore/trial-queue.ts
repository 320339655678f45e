/** The trials of one subject: those that were made, and those that are left. */
import type { Coverage, Disturbance, Observation, References } from '../core/model/explore.ts';
import {
  type Candidate,
  failuresOf,
  lastTurnOf,
  racesOf,
  ranks,
  regularStatements,
} from './disturbances.ts';
import { type Footprint, footprintOf, type DatabaseSchema } from './footprint.ts';
import type { PlannedSubject } from './subjects.ts';

/** The first visit makes this many likely trials. */
const firstTrialsMax = 6;
/** Another visit costs about as many executions for its references. */
const trialsPerVisitMin = 12;

export class TrialQueue {
  readonly subject: PlannedSubject;
  readonly #schema: DatabaseSchema;
  readonly #preemptions: number;
  /** By its JSON, whether each disturbance fired. */
  readonly #made = new Map<string, boolean>();
  readonly #failedStatements = new Set<string>();
  #left: Candidate[] = [];
  #footprints: Footprint[] = [];

  constructor(subject: PlannedSubject, schema: DatabaseSchema, preemptions: number) {
    this.subject = subject;
    this.#schema = schema;
    this.#preemptions = preemptions;
    this.plan({ alone: subject.requests.map(({ observed }) => [observed]), serial: [] });
  }

  get coverage(): Coverage {
    const { id, requests } = this.subject;
    const aims = this.#left.flatMap(({ disturbance: each }) =>
      each.kind === 'race' ? [] : each.statement,
    );
    return {
      subject: id,
      kind: requests.length === 1 ? 'failures' : 'races',
      tried: [...this.#made.values()].filter(Boolean).length,
      planned: this.#made.size + this.#left.length,
      statements: this.#failedStatements.union(new Set(aims)).size,
    };
  }

  /** Replaces what is left by what these executions allow. */
  plan({ alone, serial }: Pick<References, 'alone' | 'serial'>): void {
    // A request may take another path when it comes second.
    const inOrders = serial.flat().flatMap(({ statements }) => statements);
    this.#footprints = alone.map((runs, actor) => {
      const { rows, statements } = runs[0]!;
      const own = [...statements, ...inOrders.filter((each) => each.actor === actor)];
      return footprintOf({ rows, statements: own }, this.#schema);
    });
    const turns = alone.slice(0, this.subject.isDuplicate ? 1 : 2).map(regularStatements);
    const candidates = turns.flatMap((turn, first) =>
      alone.length === 1
        ? failuresOf(turn)
        : racesOf(
            { kind: 'race', first, switches: [] },
            turn,
            this.#footprints[1 - first]!,
            this.#schema,
          ),
    );
    const deeper = this.#left.filter(({ rank }) => rank > ranks.other);
    this.#left = [...candidates, ...deeper]
      .filter(({ disturbance }) => !this.#made.has(JSON.stringify(disturbance)))
      .toSorted((a, b) => a.rank - b.rank);
  }

  peek(isFirstVisit: boolean): Disturbance | undefined {
    const [next] = this.#left;
    if (next === undefined) return undefined;
    const isLikely = next.rank < ranks.other && this.#made.size < firstTrialsMax;
    const isDue = !isFirstVisit || isLikely || this.#left.length <= trialsPerVisitMin;
    return isDue ? next.disturbance : undefined;
  }

  /** Ticks off the next trial. `observed` is undefined if it did not fire. */
  markDone(observed: Observation | undefined): void {
    const { disturbance } = this.#left.shift()!;
    this.#made.set(JSON.stringify(disturbance), observed !== undefined);
    if (disturbance.kind !== 'race') return void this.#failedStatements.add(disturbance.statement);
    if (observed === undefined || disturbance.switches.length >= this.#preemptions) return;
    const turn = lastTurnOf(disturbance, observed.statements);
    const other = this.#footprints[1 - (turn[0]?.actor ?? 0)]!;
    this.#left.push(...racesOf(disturbance, turn, other, this.#schema));
  }

  /** Drops all trials, for a pair whose two requests cannot both be reached. */
  clear(): void {
    this.#left = [];
  }
}
