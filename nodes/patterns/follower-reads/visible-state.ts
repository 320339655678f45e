/**
 * The value of a key that a node shows to its readers: the result of the committed entries in log
 * order, and nothing else.
 *
 * This is a separate part of a node so that a planted bug (a variant that is wrong on purpose, see
 * `bugs.ts`) can replace it. Only those variants use `logged` and `env`.
 */
import type { Env } from '../../sdk/env.ts';

/** The candidate values of a key on a node. */
export interface ValuesOfKey {
  /** The result of the entries up to the high-water mark. */
  readonly committed: () => unknown;
  /** The value in the newest entry of the log, which may never be committed. */
  readonly logged: () => unknown;
}

export type VisibleValue = (key: string, values: ValuesOfKey) => unknown;

/**
 * Creates the part for one node. It is a factory because the bug `apply-out-of-commit-order` keeps
 * state, and delays changes with timers (`after`) of random length (`random`).
 */
export type MakeVisibleState = (env: Pick<Env, 'after' | 'random'>) => VisibleValue;

/** The correct variant. */
export const visibleState: MakeVisibleState = () => (_, values) => values.committed();
