/**
 * Chooses, while the traffic passes, the few requests that are worth exploring: some for each
 * endpoint, and some for each two endpoints that meet at a row. What it keeps grows with the number
 * of endpoints, and not with that of the requests.
 */
import { isDeepStrictEqual } from 'node:util';
import { bareName } from '../../../../checkers/explore/names.ts';
import type { RowChange } from '../../../core/model/explore.ts';
import type { ResponseShape } from '../../../core/model/traffic.ts';
import { subjectName } from '../../../core/model/subject-name.ts';
import type { JsonObject } from '../../traffic/json-body.ts';
import type { TrafficRequest } from '../../traffic/messages.ts';
import type { DatabaseSchema } from '../footprint.ts';
import type { Bookmark } from '../state/bookmarks.ts';
import type { LoginStep } from './logins.ts';
import { isUpdate, parentIdsOf, rowIdOf } from './rows.ts';

/** A request that has got a response. */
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
  /** Each `table.column` that its statements assign, whether or not the value changes. */
  readonly assigned: readonly string[];
  /** The data that it met. */
  readonly base: Bookmark;
  /** The requests that gave it its cookies and tokens. */
  readonly logins: readonly LoginStep[];
}

export type StepPair = readonly [earlier: WalkedStep, later: WalkedStep];

const effectsPerEndpointMax = 3;
const savingReadsMax = 2;
/** How many writes may lie between two neighbours. */
const windowLength = 8;
const pairsPerEndpointsMax = 2;
/** More than for neighbours, because many refusals are only those of an invalid request. */
const rivalsPerEndpointsMax = 4;
const rivalsPerRefusalMax = 2;
/** The login or the object is missing, or the client is too fast. None is a rule about data. */
const plainRefusals = new Set([401, 404, 405, 410, 429]);

/** Requests of one endpoint take different paths through its code if their effects differ. */
export const effectOf = (rows: readonly RowChange[]): string => {
  const verbOf = (row: RowChange): string =>
    isUpdate(row) ? 'sets' : row.after ? 'adds' : 'drops';
  return [...new Set(rows.map((row) => `${verbOf(row)} ${row.table}`))].toSorted().join(' ');
};

export const pairNameOf = (one: string, other: string): string =>
  subjectName([one, other].toSorted());

export class Candidates {
  /** By endpoint and effect, the first and the latest request. One may be impossible to repeat. */
  readonly byEndpoint = new Map<string, Map<string, WalkedStep[]>>();
  /** By the names of two endpoints. */
  readonly neighbours = new Map<string, StepPair[]>();
  /** By the same names, a write and a later request that it may have caused to be refused. */
  readonly rivals = new Map<string, StepPair[]>();
  readonly #window: WalkedStep[] = [];
  /** By the columns that reads assign without a change, the endpoints that were kept for that. */
  readonly #savingReads = new Map<string, Set<string>>();

  /**
   * Takes any request, with the bare names of the tables that it has read. Returns whether it may
   * be explored.
   */
  offer(
    step: WalkedStep,
    hasSucceeded: boolean,
    tablesRead: ReadonlySet<string>,
    schema: DatabaseSchema,
  ): boolean {
    const isRival = isRefusedWrite(step) && this.#addRivals(step, tablesRead);
    const isWriter =
      hasSucceeded && (!step.isRead || step.rows.length > 0 || this.#isNewSave(step));
    if (isWriter) this.#add(step, schema);
    return isRival || isWriter;
  }

  /** A middleware may save the user's row in every read, and a few of those stand for all. */
  #isNewSave({ endpoint, assigned }: WalkedStep): boolean {
    if (assigned.length === 0) return false;
    const kept = this.#savingReads.get(assigned.join()) ?? new Set<string>();
    if (kept.has(endpoint) || kept.size === savingReadsMax) return false;
    this.#savingReads.set(assigned.join(), kept.add(endpoint));
    return true;
  }

  #addRivals(refused: WalkedStep, tablesRead: ReadonlySet<string>): boolean {
    const causes = this.#window
      .filter(({ rows }) => rows.some(({ table }) => tablesRead.has(bareName(table))))
      .slice(-rivalsPerRefusalMax);
    // Each endpoint races its duplicate anyway.
    if (causes.some(({ request }) => isDeepStrictEqual(request, refused.request))) return false;
    for (const earlier of causes) {
      const name = pairNameOf(earlier.endpoint, refused.endpoint);
      const pairs: StepPair[] = [[earlier, refused], ...(this.rivals.get(name) ?? [])];
      const distanceOf = ([one, other]: StepPair): number => other.index - one.index;
      const closest = pairs.toSorted((a, b) => distanceOf(a) - distanceOf(b));
      this.rivals.set(name, closest.slice(0, rivalsPerEndpointsMax));
    }
    return causes.length > 0;
  }

  #add(step: WalkedStep, { tables }: DatabaseSchema): void {
    const byEffect = this.byEndpoint.get(step.endpoint) ?? new Map<string, WalkedStep[]>();
    this.byEndpoint.set(step.endpoint, byEffect);
    const effect = effectOf(step.rows);
    const [first, latest = first] = byEffect.get(effect) ?? [];
    // Of the requests that change nothing, the one that assigns most can lose most.
    const isWeaker = effect === '' && step.assigned.length < (latest?.assigned.length ?? 0);
    if (isWeaker) return;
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

  /** The versions of a table's rows that the kept requests have met or left. */
  rowsOf(table: string): JsonObject[] {
    return this.#ofEndpoints
      .flatMap(({ rows }) => rows.filter((row) => row.table === table))
      .flatMap(({ before, after }) => [before, after].filter((row) => row !== undefined));
  }

  get #ofEndpoints(): WalkedStep[] {
    return [...this.byEndpoint.values()].flatMap((byEffect) => [...byEffect.values()].flat());
  }

  /** Makes the requests of one endpoint those of another. */
  rename(from: string, to: string): void {
    const renamed = (step: WalkedStep): WalkedStep =>
      step.endpoint === from ? { ...step, endpoint: to } : step;
    const byEffect = this.byEndpoint.get(to) ?? new Map<string, WalkedStep[]>();
    for (const [effect, steps] of this.byEndpoint.get(from) ?? [])
      if (!byEffect.has(effect)) byEffect.set(effect, steps.map(renamed));
    if (this.byEndpoint.delete(from)) this.byEndpoint.set(to, byEffect);
    this.#window.splice(0, windowLength, ...this.#window.map(renamed));
    renamePairs(this.neighbours, renamed);
    renamePairs(this.rivals, renamed);
  }

  /** The bookmarks from which a kept request may still be explored. */
  get bases(): Set<Bookmark> {
    const steps = [
      ...this.#ofEndpoints,
      ...[...this.neighbours.values(), ...this.rivals.values()].flat().map(([earlier]) => earlier),
      ...this.#window,
    ];
    return new Set(steps.map(({ base }) => base));
  }
}

export function isRefusedWrite({ isRead, shape: { status, problem } }: WalkedStep): boolean {
  const isRefusal = status >= 400 && status < 500 && !plainRefusals.has(status);
  return !isRead && (isRefusal || problem !== undefined);
}

function renamePairs(
  byName: Map<string, StepPair[]>,
  renamed: (step: WalkedStep) => WalkedStep,
): void {
  for (const [name, pairs] of byName) {
    const moved = pairs.map(([earlier, later]): StepPair => [renamed(earlier), renamed(later)]);
    const newName = pairNameOf(moved[0]![0].endpoint, moved[0]![1].endpoint);
    if (newName === name) continue;
    byName.delete(name);
    if (!byName.has(newName)) byName.set(newName, moved);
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
