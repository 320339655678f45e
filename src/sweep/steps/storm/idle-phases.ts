/**
 * Silences the clients after each kind of write in turn. An idle node keeps the state that its last
 * write has left, so a rare kind of write, such as a deletion, should be the last as often as any.
 */
import { isRead, operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { type Entry, isClient } from '../../../core/history/entry.ts';
import type { StepControls } from '../../controls.ts';

/** The load may have stopped making a kind of write. */
const waitSecondsMax = 1;

export class IdlePhases implements Disposable {
  readonly #controls: StepControls;
  /** By kind of write, how many phases were meant to follow one. */
  readonly #counts = new Map<string, number>();
  #awaitedKind: string | undefined;

  constructor(controls: StepControls) {
    this.#controls = controls;
    controls.environment.listeners.add(this.#note);
  }

  /** The phase lasts until the caller releases the driver. */
  async begin(): Promise<void> {
    const { driver, load } = this.#controls;
    const [rarest] = [...this.#counts].toSorted(([, a], [, b]) => a - b);
    if (rarest !== undefined) {
      const [kind, count] = rarest;
      this.#counts.set(kind, count + 1);
      this.#awaitedKind = kind;
      await this.#controls.lastUntil(() => driver.isHeld, waitSecondsMax);
      this.#awaitedKind = undefined;
    }
    await load.hold();
  }

  [Symbol.dispose](): void {
    this.#controls.environment.listeners.delete(this.#note);
  }

  readonly #note = (entry: Entry): void => {
    const call = operationKindOf(entry);
    if (!isClient(entry.process) || entry.type !== 'invoke' || isRead(call)) return;
    // A write of no value is a deletion.
    const kind = entry.value === null ? `${call} null` : call;
    if (!this.#counts.has(kind)) this.#counts.set(kind, 0);
    if (kind === this.#awaitedKind) this.#controls.driver.isHeld = true;
  };
}
