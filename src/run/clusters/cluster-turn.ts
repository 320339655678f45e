/**
 * One cluster's turn in a sweep that keeps going: which steps are left to it, and whether what it
 * has suffered calls for a fresh one.
 *
 * Damage that stays would be blamed on every later step. But a system with stale reads has them in
 * any cluster, and replacing each would only make the sweep slow. The checkers judge every step
 * separately, so the sweep can go on in spite of such a violation.
 */
import { fields } from '../../core/data/fields.ts';
import type { Entry } from '../../core/history/entry.ts';
import { commandLoadOf } from '../../core/model/command-load.ts';
import type { Link } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Handover } from '../../core/model/sweep-handover.ts';
import { sweepSettingsOf } from '../plan/sweep-settings.ts';
import { problemIn } from '../sweeps/violations.ts';
import { replacesClusters } from '../../core/model/mode-traits.ts';

/** One kind of violation may replace this many clusters, and one more for every `perSteps`. */
const replacements = { atFirst: 2, perSteps: 10 };

export const startsUsersCluster = ({ promises, roles }: Plan): boolean =>
  promises !== undefined && !roles?.some(({ external }) => external);

export const turnOf = (plan: Plan): ClusterTurn | undefined =>
  replacesClusters(plan) || startsUsersCluster(plan) || commandLoadOf(plan) !== undefined
    ? new ClusterTurn(sweepSettingsOf(plan).continued)
    : undefined;

export class ClusterTurn {
  readonly earlier: Handover;
  readonly #done: string[];
  readonly #violations = new Set<string>();
  readonly #damages = new Set<string>();
  /** A fresh cluster would have these too. */
  #seenInCalm = new Set<string>();

  constructor(earlier: Handover = { done: [], problems: [], used: [] }) {
    this.earlier = earlier;
    this.#done = [...earlier.done];
  }

  isDue(id: string): boolean {
    return !this.earlier.done.includes(id);
  }

  note(entry: Entry): void {
    if (problemIn(entry) !== 'violation') return;
    const { checker, type, name } = fields(entry.value);
    if (entry.f === 'sweep-leftover') this.noteDamage(String(type));
    else if (entry.f === 'invariant') this.noteDamage(String(name));
    else this.#violations.add(typeof checker === 'string' ? checker : entry.f);
  }

  /** For a violation that was seen to last, such as a key that cannot be read. */
  noteDamage(kind: string): void {
    this.#damages.add(kind);
  }

  endCalm(): void {
    this.#seenInCalm = this.#violations.union(this.#damages);
  }

  endStep(id: string): void {
    this.#done.push(id);
  }

  /** Whether the cluster should be replaced even if it still works. */
  get isSpoiled(): boolean {
    return this.#done.length > this.earlier.done.length && this.#reasons().length > 0;
  }

  /** `used` includes the links of earlier clusters. */
  handover(used: readonly Link[] = []): Handover {
    return { done: this.#done, problems: [...this.earlier.problems, ...this.#reasons()], used };
  }

  #reasons(): string[] {
    const allowed = replacements.atFirst + Math.floor(this.#done.length / replacements.perSteps);
    const isRare = (kind: string): boolean =>
      this.earlier.problems.filter((each) => each === kind).length < allowed;
    const kinds = [...this.#damages, ...this.#violations.values().filter(isRare)];
    return kinds.filter((kind) => !this.#seenInCalm.has(kind));
  }
}
