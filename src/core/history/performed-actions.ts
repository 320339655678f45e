/**
 * Collects the actions of a history (operations in the user's terms, such as `deposit`), for a
 * workload's `once` and `invariants` and for the checkers of their results.
 */
import { fields } from '../data/fields.ts';
import type { Writable } from '../data/writable.ts';
import { type Entry, isClient, isNemesis, type Key } from './entry.ts';

/** An action that a client has started, with its outcome so far. */
export interface PerformedAction<Name extends string = string, K extends Key = Key> {
  readonly action: Name;
  readonly key: K;
  readonly id: number;
  /** `ok` happened, `fail` did not, `info` may have. An action that is still running is `info`. */
  readonly outcome: 'ok' | 'fail' | 'info';
  /** What an `ok` action returned, as JSON keeps it. */
  // oxlint-disable-next-line typescript/no-explicit-any -- the user knows its shape
  readonly result: any;
  /** Why it is not `ok`. */
  readonly error: string | undefined;
  readonly node: string | undefined;
  /** `POST /wallets/3/deposits → 201`. */
  readonly requests: readonly string[];
  /** Its requests, if it failed only after its writes were acknowledged, when it read again. */
  readonly readBack?: readonly string[];
  /** The index of its invocation in the history. */
  readonly index: number;
  /** When it began and ended, since the start of the run. Infinite while it is running. */
  readonly callNs: number;
  readonly returnNs: number;
}

/** Builds the list of actions from a history's entries, which are passed to `note` in order. */
export class ActionLog {
  /** In invocation order. Later entries extend and update it in place. */
  readonly actions: PerformedAction[] = [];
  /** Whether any fault has started. */
  hasFaults = false;
  /** The running action of each client, by process. */
  readonly #open = new Map<number, Writable<PerformedAction>>();

  note({ process, type, f, key, value, error, node, requests, index, timeNs }: Entry): void {
    if (isNemesis(process)) this.hasFaults = true;
    if (!isClient(process)) return f === 'read-back-failed' ? this.#noteReadBack(value) : undefined;
    if (type === 'invoke') {
      const started: PerformedAction = {
        action: f,
        key: key ?? '',
        id: Number(value),
        outcome: 'info',
        result: undefined,
        error: undefined,
        node,
        requests: [],
        index,
        callNs: timeNs,
        returnNs: Number.POSITIVE_INFINITY,
      };
      this.actions.push(started);
      this.#open.set(process, started);
      return;
    }
    const ended = this.#open.get(process);
    if (ended === undefined) return;
    this.#open.delete(process);
    Object.assign(ended, { outcome: type, error, node: node ?? ended.node, returnNs: timeNs });
    if (type === 'ok') ended.result = value;
    if (requests !== undefined) ended.requests = requests;
  }

  /**
   * Handles the mark `read-back-failed`: the action with this id failed only when it read its
   * acknowledged writes again.
   */
  #noteReadBack(mark: unknown): void {
    const { id, requests } = fields(mark);
    const action = this.actions.findLast((each) => each.id === id);
    if (action !== undefined && Array.isArray(requests))
      Object.assign(action, { readBack: requests.filter((each) => typeof each === 'string') });
  }
}

export function actionsIn(entries: Iterable<Entry>): readonly PerformedAction[] {
  const log = new ActionLog();
  for (const entry of entries) log.note(entry);
  return log.actions;
}
