/**
 * Counts for a renderer to show during the run, updated as entries are recorded and cheap to read.
 */
import { type Entry, isClient, isNemesis } from '../../core/history/entry.ts';

export interface Progress {
  /** The phase marked last. */
  readonly phase: string | undefined;
  readonly step?: ShownStep;
  /** Clients' operations, by outcome; `operations` also counts the open ones. */
  readonly operations: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  readonly inFlight: number;
  /** By family; contains only faults that are or may be active. */
  readonly faults: Readonly<Record<string, ActiveFault>>;
}

/** The current step of a sweep. */
export interface ShownStep {
  readonly name: string;
  /** How far a long step has come. */
  readonly detail?: string;
  /** An estimate of the sweep's work from here on, in units of about a second. */
  readonly workLeft?: number;
}

export interface ActiveFault {
  /** The value of its `start`, with the evidence. */
  readonly value: unknown;
  readonly sinceNs: number;
  /** False for a fault that may or may not be active. */
  readonly certain: boolean;
}

export class ProgressCounter {
  phase: string | undefined;
  step: ShownStep | undefined;
  readonly #counts = { invoke: 0, ok: 0, fail: 0, info: 0 };
  readonly #faults = new Map<string, ActiveFault>();

  count(entry: Entry): void {
    const { process } = entry;
    if (isClient(process)) this.#counts[entry.type] += 1;
    else if (isNemesis(process)) this.#countFault(process.slice('nemesis:'.length), entry);
  }

  snapshot(): Progress {
    const { invoke, ok, fail, info } = this.#counts;
    return {
      phase: this.phase,
      ...(this.step !== undefined && { step: this.step }),
      operations: invoke,
      ok,
      fail,
      info,
      inFlight: invoke - ok - fail - info,
      faults: Object.fromEntries(this.#faults),
    };
  }

  /** Any operation other than `start` ends the fault, once it is known to have happened. */
  #countFault(family: string, { type, f, value, timeNs }: Entry): void {
    if (type === 'invoke' || type === 'fail') return;
    const active = this.#faults.get(family);
    if (f === 'start') this.#faults.set(family, { value, sinceNs: timeNs, certain: type === 'ok' });
    else if (type === 'ok') this.#faults.delete(family);
    else if (active !== undefined) this.#faults.set(family, { ...active, certain: false });
  }
}
