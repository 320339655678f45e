/** Follows the results of writes while a step fails a call. */
import {
  isMisdirected,
  isWorkloadRefusal,
} from '../../../../checkers/availability/error-classes.ts';
import { isRead, operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { type Entry, isClient, type Key } from '../../../core/history/entry.ts';
import type { StepControls } from '../../controls.ts';

const latestKeysMax = 16;

export class StepWrites implements Disposable {
  hasErrors = false;
  readonly #controls: StepControls;
  readonly #accepted: Key[] = [];

  constructor(controls: StepControls) {
    this.#controls = controls;
    controls.environment.listeners.add(this.#note);
  }

  /** Adds the keys of the latest accepted writes to those that the step's audit reads. */
  auditLatest(): void {
    this.#controls.record.keys.push(...this.#accepted.splice(0).slice(-latestKeysMax));
  }

  [Symbol.dispose](): void {
    this.#controls.environment.listeners.delete(this.#note);
  }

  readonly #note = (entry: Entry): void => {
    const { process, type, key } = entry;
    if (!isClient(process) || type === 'invoke' || isRead(operationKindOf(entry))) return;
    if (type !== 'ok') this.hasErrors ||= !isWorkloadRefusal(entry) && !isMisdirected(entry);
    else if (key !== undefined) this.#accepted.push(key);
  };
}
