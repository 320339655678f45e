/**
 * The page's UI state and its store. Every part of the page subscribes to the same state, so the
 * findings, timeline, table and charts always show the same selection.
 */
import type { TimeRange } from '../time-model.ts';

export interface PageState {
  /** Index in the report's findings. */
  readonly finding: number | undefined;
  /** Index in the operations. */
  readonly operation: number | undefined;
  /** Indexes of the operations under the pointer in a drawing. */
  readonly pointed: readonly number[];
  /** The timeline's range. */
  readonly window: TimeRange;
  readonly filter: Filter;
  /** The operations in the table. */
  readonly scope: 'view' | 'all' | 'finding';
}

export interface Filter {
  /** By outcome: ok, fail, info. */
  readonly outcomes: readonly [boolean, boolean, boolean];
  /** The function and key to show, as indexes in the string table; undefined shows all. */
  readonly functionId: number | undefined;
  readonly keyId: number | undefined;
  /** In lower case; matches anywhere in the operation's description. */
  readonly text: string;
}

export const noFilter: Filter = {
  outcomes: [true, true, true],
  functionId: undefined,
  keyId: undefined,
  text: '',
};

export interface PageStore {
  get(): PageState;
  /** Calls all subscribers, in the order in which they were added. */
  set(change: Partial<PageState>): void;
  subscribe(listener: (now: PageState, before: PageState) => void): void;
}

export function stateStore(initial: PageState): PageStore {
  let state = initial;
  const listeners: ((now: PageState, before: PageState) => void)[] = [];
  return {
    get: () => state,
    set(change) {
      const before = state;
      state = { ...state, ...change };
      for (const listener of listeners) listener(state, before);
    },
    subscribe: (listener) => void listeners.push(listener),
  };
}
