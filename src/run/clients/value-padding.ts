/**
 * Chooses the values that a cluster's sweep pads to several sectors, because a power loss never
 * tears a smaller write. Their number is rationed, and highest around crashes: padding every value
 * would grow a store by megabytes a second, and slow each later restart and snapshot.
 */
import { firstWriteOnceKey } from '../../../workloads/objects.ts';
import {
  damagedNumber,
  looksPadded,
  paddedBytes,
  padValue,
  unpadValue,
} from '../../core/data/padded-value.ts';
import { hash32, logUniform, type Random, seededRandom } from '../../core/random.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { PadValue, Session, Value } from '../../core/seams/system.ts';
import { type Clock, nsPerSecond } from '../../core/time.ts';
import type { Plan } from '../../core/model/plan.ts';
import { valueBytes } from '../plan/load-options.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { withStoredValues } from './large-values.ts';
import { bindCalls } from './session-calls.ts';

/** The share of the values that are padded. Write-once keys are written just before a crash. */
const shares = { usual: 0.25, writeOnce: 0.5, burst: 0.75 };
const usualValuesPerSecond = 4;
const valuesPerBurst = 16;
/** Room for what a client adds to a string, such as quotes. */
const encodingBytes = 8;

const registerCalls = new Set(['get', 'put', 'compare-and-set']);
/** Their values are numbers, so only dsp's own sessions can pad them. */
const numericWrites = new Set(['add-to-set', 'append-to-log', 'write-key', 'transact']);

export class ValuePadding {
  readonly #random: Random;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #bytesMax: number;
  /**
   * The length of each value so far, or 0, by a hash of it and its key. A compare-and-set must
   * expect the very string that a put stores, whichever of them is sent first.
   */
  readonly #lengths = new Map<number, number>();
  #leftInBurst = 0;
  #nextUsualNs = -Infinity;

  constructor(seed: string, clock: Pick<Clock, 'now'>, bytesMax: number) {
    this.#random = seededRandom(seed).fork('padding');
    this.#clock = clock;
    this.#bytesMax = bytesMax;
  }

  readonly pad: PadValue = (key, value) => {
    const id = hash32(JSON.stringify([key, value]));
    const length = this.#lengths.getOrInsertComputed(id, () =>
      this.#padsNext(key) ? this.#drawLength() : 0,
    );
    return length === 0 ? value : padValue(key, value, length);
  };

  /** Pads most of the next values. */
  burst(): void {
    this.#leftInBurst = valuesPerBurst;
  }

  /** Pads and verifies registers. A damaged value is read as one that was never written. */
  wrap(calls: Session): Session {
    if (!usesOnlyRegisters(Object.keys(calls))) return calls;
    return withStoredValues(calls, {
      encode: (value, key) => (value === null ? null : this.pad(key, value)),
      decode(stored, key): Value {
        if (typeof stored !== 'string' || !looksPadded(stored)) return stored;
        const result = unpadValue(key, stored);
        if ('value' in result) return result.value;
        // Workloads without `put` keep a counter or a list of numbers in a register.
        return 'put' in calls ? result.damage : damagedNumber;
      },
    });
  }

  #padsNext(key: string): boolean {
    if (this.#leftInBurst > 0 && this.#random.chance(shares.burst)) {
      this.#leftInBurst -= 1;
      return true;
    }
    if (Number(key) >= firstWriteOnceKey) return this.#random.chance(shares.writeOnce);
    const nowNs = this.#clock.now();
    if (nowNs < this.#nextUsualNs || !this.#random.chance(shares.usual)) return false;
    const earliestNs = Math.max(this.#nextUsualNs, nowNs - nsPerSecond);
    this.#nextUsualNs = earliestNs + nsPerSecond / usualValuesPerSecond;
    return true;
  }

  #drawLength(): number {
    return Math.round(logUniform(this.#random, paddedBytes.min, this.#bytesMax));
  }
}

/** Undefined unless the run is a sweep on served disks, and its client takes long strings. */
export function valuePaddingOf(
  { disks, clock, topology }: Cluster,
  resolved: ResolvedPlan,
  { seed, options }: Pick<Plan, 'seed' | 'options'>,
): ValuePadding | undefined {
  if (resolved.sweep === undefined || disks?.crashPoints === undefined) return undefined;
  if (topology.roles.some(({ external }) => external)) return undefined;
  if (adviceForPadding(resolved, options) !== undefined) return undefined;
  return new ValuePadding(seed, clock, bytesMaxOf(resolved));
}

/** What the user must change for values to be padded; undefined if nothing. */
export function adviceForPadding(
  resolved: ResolvedPlan,
  options: Plan['options'],
): string | undefined {
  const { system, workload } = resolved;
  if (valueBytes in options) return `leave out --option ${valueBytes}`;
  const calls = Object.keys(bindCalls(workload, system)?.calls ?? {});
  const padsNumbers =
    system.paddedBytesMax !== undefined && calls.some((call) => numericWrites.has(call));
  if (!padsNumbers && !usesOnlyRegisters(calls))
    return 'let the client store a few kB with some values and check them, or use --workload register with valueBytesMax: 16_384 in the system';
  if (bytesMaxOf(resolved) >= paddedBytes.min) return undefined;
  return 'if the client can store strings, add valueBytesMax: 16_384 to the system';
}

const bytesMaxOf = ({ system }: ResolvedPlan): number =>
  Math.min(paddedBytes.max, (system.valueBytesMax ?? system.paddedBytesMax ?? 0) - encodingBytes);

/** Any other call, such as a scan, would return the padding. */
const usesOnlyRegisters = (calls: readonly string[]): boolean =>
  calls.length > 0 && calls.every((call) => registerCalls.has(call));
