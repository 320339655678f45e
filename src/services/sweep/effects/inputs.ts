/**
 * Compares what actions have sent. If two sent the same but for their ids, and only one has all its
 * effects, the input cannot be the reason.
 */
import { hash } from 'node:crypto';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import type { Exchange } from '../../../core/model/exchange.ts';

export class ActionInputs {
  /** A digest of each action's requests, or undefined if one was too long to read. */
  readonly #digests = new Map<number, string | undefined>();

  /** Takes a request of a client. */
  note({ action, text, parameters }: Exchange): void {
    if (action === undefined) return;
    const input = [text, ...parameters]
      .join(' ')
      .replaceAll(/\d+/g, (digits) => (digits === String(action) ? '_' : digits));
    const before = this.#digests.has(action) ? this.#digests.get(action) : '';
    const isWhole = before !== undefined && !/…|\(\d+ bytes\)/.test(input);
    this.#digests.set(action, isWhole ? hash('sha1', before + input) : undefined);
  }

  /**
   * The incomplete actions with a complete twin on each side. An id may be an amount, and a limit
   * on it has complete actions on one side only.
   */
  withTwins(incomplete: ReadonlySet<number>, actions: readonly PerformedAction[]): number[] {
    const inputOf = ({ id, key }: PerformedAction): string => `${key} ${this.#digests.get(id)}`;
    const ranges = new Map<string, { least: number; most: number }>();
    for (const action of actions) {
      if (action.outcome !== 'ok' || incomplete.has(action.id) || !this.#digests.get(action.id))
        continue;
      const { least = action.id, most = action.id } = ranges.get(inputOf(action)) ?? {};
      ranges.set(inputOf(action), {
        least: Math.min(least, action.id),
        most: Math.max(most, action.id),
      });
    }
    return actions
      .filter((action) => {
        const range = incomplete.has(action.id) ? ranges.get(inputOf(action)) : undefined;
        return range !== undefined && range.least < action.id && action.id < range.most;
      })
      .map(({ id }) => id);
  }
}
