/**
 * Chooses, while the traffic passes, the few requests that are worth exploring: some for each
 * endpoint, and some for each two endpoints that meet at a row. What it keeps grows with the number
 * of endpoints, and not with that of the requests.
 */
import type { RowChange } from '../../core/model/explore.ts';
import type { ResponseShape } from '../../core/model/traffic.ts';
import type { TrafficRequest } from '../../traffic/messages.ts';
import type { DatabaseSchema } from '../footprint.ts';
import type { Bookmark } from '../state/bookmarks.ts';
import type { LoginStep } from './logins.ts';
import { isUpdate, parentIdsOf, rowIdOf } from './rows.ts';

/** A request that has succeeded. */
export interface WalkedStep {
  /** Its position in the traffic. */
  readonly index: number;
  readonly endpoint: string;
  readonly isRead: boolean;
  /** As it was sent, with today's ids. */
  readonly request: TrafficRequest;
  readonly shape: ResponseShape;
  /** The JSON of its response, unless that is large. */
  readonly shown: unknown;
  /** Its significant changes, or the first of many. */
  readonly rows: readonly RowChange[];
  /** The data that it met. */
  readonly base: Bookmark;
  /** The requests that gave it its cookies and tokens. */
  readonly logins: readonly LoginStep[];
}

export type StepPair = readonly [earlier: WalkedStep, later: WalkedStep];

const effectsPerEndpointMax = 3;
/** How many writes may lie between two neighbours. */
const windowLength = 8;
const pairsPerEndpointsMax = 2;

/** Requests of one endpoint take different paths through its code if their effects differ. */
export const effectOf = (rows: readonly RowChange[]): string => {
  const verbOf = (row: RowChange): string =>
    isUpdate(row) ? 'sets' : row.after ? 'adds' : 'drops';
  return [...new Set(rows.map((row) => `${verbOf(row)} ${row.table}`))].toSorted().join(' ');
};

export const pairNameOf = (one: string, other: string): string => [one, other].toSorted().join('+');

export class Candidates {
  /** By endpoint and effect, the first and the latest request. One may be impossible to repeat. */
  readonly byEndpoint = new Map<string, Map<string, WalkedStep[]>>();
  /** By the names of two endpoints. */
  readonly neighbours = new Map<string, StepPair[]>();
  readonly #window: WalkedStep[] = [];

  add(step: WalkedStep, { tables }: DatabaseSchema): void {
    const byEffect = this.byEndpoint.get(step.endpoint) ?? new Map<string, WalkedStep[]>();
    this.byEndpoint.set(step.endpoint, byEffect);
    const effect = effectOf(step.rows);
    const [first] = byEffect.get(effect) ?? [];
    if (first) byEffect.set(effect, [first, step]);
    else if (byEffect.size < effectsPerEndpointMax) byEffect.set(effect, [step]);
    if (step.rows.length === 0) return;

    for (const earlier of this.#window.toReversed()) {
      const name = pairNameOf(earlier.endpoint, step.endpoint);
      const pairs = this.neighbours.get(name) ?? [];
      if (pairs.length < pairsPerEndpointsMax && areNeighbours(earlier, step, tables))
        this.neighbours.set(name, [...pairs, [earlier, step]]);
    }
    this.#window.push(step);
    if (this.#window.length > windowLength) this.#window.shift();
  }

  /** The bookmarks from which a kept request may still be explored. */
  get bases(): Set<Bookmark> {
    const steps = [
      ...this.byEndpoint.values().flatMap((byEffect) => [...byEffect.values()].flat()),
      ...this.neighbours.values().flatMap((pairs) => pairs.map(([earlier]) => earlier)),
      ...this.#window,
    ];
    return new Set(steps.map(({ base }) => base));
  }
}

/** One changes an existing row that the other changes or points to. */
function areNeighbours(
  earlier: WalkedStep,
  later: WalkedStep,
  tables: DatabaseSchema['tables'],
): boolean {
  const idsOf = (rows: readonly RowChange[]) => new Set(rows.map((row) => rowIdOf(row, tables)));
  const usedBy = ({ rows }: WalkedStep): Set<string> =>
    idsOf(rows).union(new Set(rows.flatMap((row) => parentIdsOf(row, tables))));
  const changedBy = ({ rows }: WalkedStep): Set<string> =>
    idsOf(rows.filter(({ before }) => before));
  // The later request cannot race the one that creates its object.
  const created = idsOf(earlier.rows.filter(({ before }) => !before));
  if (!created.isDisjointFrom(usedBy(later))) return false;
  return (
    !changedBy(earlier).isDisjointFrom(usedBy(later)) ||
    !changedBy(later).isDisjointFrom(usedBy(earlier))
  );
}
