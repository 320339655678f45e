/** The names of the first start's steps, and what each of their crashes leaves in the history. */
import type { CrashPoint } from '../../core/faults/crash-point.ts';
import { allKept, onlyLostPrefix } from '../../core/faults/crash-state.ts';
import { crashPointOf, parseStepId, printStepId } from '../../core/model/step-id.ts';

/** In `sweep.only` and `sweep.skip`, it stands for all these steps. */
export const firstStart = 'first-start';

export const firstStartId = ({ moment, call, files }: CrashPoint): string =>
  printStepId({ form: 'point', occasion: firstStart, way: moment, call, files });

/** The inverse of `firstStartId`; undefined for any other string. */
export function pointOfFirstStart(name: string): CrashPoint | undefined {
  const point = crashPointOf(parseStepId(name));
  return point && firstStartId(point) === name ? point : undefined;
}

export const namesFirstStart = (word: string): boolean =>
  word === firstStart || pointOfFirstStart(word) !== undefined;

/** The `f` of the mark whose value is a `CrashMark`. */
export const firstStartCrashed = 'first-start-crashed';
/** The `f` of the mark with the `id` of a step that ran, and the `states` that it has left. */
export const firstStartLeft = 'first-start-left';

export interface CrashResult {
  /** `exits`: at every launch. `stalls`: it ran, but the cluster did not work in time. */
  readonly outcome: 'works' | 'exits' | 'stalls' | 'not-reached';
  /** The state that the crash has left. */
  readonly state: string;
  /** When the crash happened, from the run's origin, and what it did to the disk. */
  readonly crashedNs?: number;
  readonly loss?: unknown;
  /** From the crash to the outcome. */
  readonly seconds: number;
  readonly exits: number;
  readonly error?: string;
}

export interface CrashMark extends CrashResult {
  readonly id: string;
  readonly node: string;
  readonly hasScript: boolean;
  /** After `exits`: whether the node works if its folder is emptied after the same crash. */
  readonly worksIfEmptied?: boolean;
}

const plainStates = new Set([allKept, 'data-lost', 'names-lost', 'all-lost', 'older-files-lost']);

/**
 * Whether each file has all of its unsynced data or none. Embedded stores may not survive other
 * states while they create their file, and bbolt documents that.
 */
export const isPlainState = (state: string): boolean =>
  plainStates.has(state) || state.startsWith(onlyLostPrefix);
