/** Builds small histories of a sweep, with the censuses that it would have taken. */
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import type {
  Census,
  RecordedEffect,
  Location,
  LocationCensus,
} from '../../src/core/model/effects.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { nsPerMs, nsPerSecond } from '../../src/core/time.ts';
import { effectsFrom } from './checker.ts';

export const table = (label: string): Location => ({ kind: 'row', server: 'db', label });

/** The ids of the calm step. They are not keys, which start at 1. */
export const calmIds = Array.from({ length: 30 }, (_, index) => 101 + index);

export const holding = (
  location: Omit<LocationCensus, 'changes'>,
  ids: readonly number[],
  effect: Partial<RecordedEffect> = {},
): LocationCensus => ({ ...location, changes: [{ count: 1, ...effect, ids }] });

interface Performed {
  readonly f?: string;
  readonly key?: number;
  readonly type?: Entry['type'];
  readonly requests?: readonly string[];
  readonly result?: unknown;
}

export class SweepHistory {
  readonly #entries: Entry[] = [];
  #timeNs = 0;

  constructor() {
    this.step('calm');
  }

  step(id: string): this {
    const [fault, target] = id.split(':');
    return this.#add({
      process: 'phase',
      type: 'info',
      f: 'sweep-step',
      value: { id, fault, target },
    });
  }

  perform(ids: readonly number[], performed: Performed = {}): this {
    const { f = 'order', key = 1, type = 'ok', result = null } = performed;
    const { requests = [`POST /orders → ${{ ok: 201, fail: 409 }[type as string] ?? 500}`] } =
      performed;
    for (const id of ids) {
      this.#add({ process: 0, type: 'invoke', f, key, value: id });
      this.#add({ process: 0, type, f, key, value: result, requests });
    }
    return this;
  }

  census(locations: readonly LocationCensus[], more: Partial<Census> = {}): this {
    const value: Census = { locations, boundSeconds: 20, ...more };
    return this.#add({ process: 'phase', type: 'info', f: 'sweep-effects', value });
  }

  once(action = 'order'): this {
    return this.#add({ process: 'phase', type: 'info', f: 'once', value: { action, ids: [] } });
  }

  wait(seconds: number): this {
    this.#timeNs += seconds * nsPerSecond;
    return this;
  }

  /** Takes a census, and another one without changes after the bound. */
  settle(locations: readonly LocationCensus[], more: Partial<Census> = {}): this {
    const unchanged = locations.map((location) => Object.assign({}, location, { changes: [] }));
    return this.census(locations, more).wait(21).census(unchanged, more);
  }

  async check(options: Readonly<Record<string, unknown>> = {}): Promise<CheckResult> {
    const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
    const history = { header, entries: this.#entries, torn: false };
    return effectsFrom(options).check({ history, trace: traceOf([]), nodes: [] }, defaultBudget);
  }

  /** The verdict, or `warning` for a valid one with a warning. */
  async grade(options?: Readonly<Record<string, unknown>>): Promise<string> {
    const { verdict, findings } = await this.check(options);
    const isWarned = verdict.verdict === 'valid' && findings.some(({ warning }) => warning);
    return isWarned ? 'warning' : verdict.verdict;
  }

  #add(entry: Omit<Entry, 'index' | 'timeNs'>): this {
    this.#timeNs += nsPerMs;
    this.#entries.push({ ...entry, index: this.#entries.length, timeNs: this.#timeNs });
    return this;
  }
}
