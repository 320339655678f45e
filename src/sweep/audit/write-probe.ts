/**
 * Tests after a step's audit that keys can still be written, before a later restart releases them.
 * `checkers/availability/stuck-keys.ts` judges the retries.
 *
 * A write repairs a key that has lost its value. So it writes few keys, and only those that the
 * audit has just read: keys whose write failed after healing, and the last one before a crash.
 */
import { isDeepStrictEqual } from 'node:util';
import { isMisdirected } from '../../../checkers/availability/error-classes.ts';
import type { KeyOutcomes } from '../../../checkers/availability/key-outcomes.ts';
import { isRead } from '../../../checkers/availability/kinds.ts';
import { type Entry, isClient, isNemesis, type Key } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { type RetryRound, retryRoundsMin } from '../../core/model/key-retries.ts';
import type { StepControls } from '../controls.ts';
import { runRound } from './round.ts';

/** Above the values of the load and the trials, and below those of the final writes. */
const firstValue = 50_000_000;
const keysMax = 3;
const retrySeconds = 0.5;

export interface WriteProbeOptions {
  /** The nodes that serve clients. */
  readonly nodes: readonly NodeId[];
  readonly outcomes: KeyOutcomes;
  readonly noteRound: (round: RetryRound) => void;
}

export class WriteProbe {
  readonly #controls: StepControls;
  readonly #options: WriteProbeOptions;
  #nextValue = firstValue;
  #lastWrite: Entry | undefined;
  /** Undefined once a read has lacked it, because the final reads must still show that loss. */
  #lastWriteBeforeCrash: Entry | undefined;
  #lastFaultAt = Infinity;
  #auditBeganAt = Infinity;
  #candidates: readonly Key[] = [];
  /** A sweep that keeps going would otherwise wait for the bound after every step. */
  #hasFoundStuckKey = false;

  constructor(controls: StepControls, options: WriteProbeOptions) {
    this.#controls = controls;
    this.#options = options;
    controls.environment.listeners.add((entry) => this.#note(entry));
  }

  /** Chooses the keys, before the audit injects faults of its own. */
  beforeAudit(): void {
    const { outcomes } = this.#options;
    const { record, environment } = this.#controls;
    const failedAfterHealing = (key: Key): boolean =>
      outcomes
        .failuresOf(key, 'write')
        .some(
          (each) =>
            each.lastInvoke.index > this.#lastFaultAt && !isMisdirected(each.lastCompletion),
        );
    // Without write-once keys, the load itself returns to the keys that it wrote before a crash.
    const hasWriteOnceKeys =
      record.crashed.size > 0 && environment.workload.overwriteOf !== undefined;
    const last = hasWriteOnceKeys ? this.#lastWriteBeforeCrash?.key : undefined;
    const failing = outcomes.readableKeys().filter(failedAfterHealing);
    this.#candidates = [...new Set(last === undefined ? failing : [last, ...failing])];
    this.#auditBeganAt = outcomes.position;
  }

  /** Resolves with whether a key was still stuck at the recovery bound. */
  async findsStuckKey(): Promise<boolean> {
    const { outcomes, noteRound } = this.#options;
    const { workload } = this.#controls.environment;
    const boundSeconds = this.#controls.timings.boundSeconds();
    if (workload.finalWrite === undefined || this.#hasFoundStuckKey) return false;
    const isUnwritten = (key: Key): boolean =>
      !outcomes.wasServed(key, 'write', this.#auditBeganAt);
    let keys = this.#candidates
      .filter((key) => isUnwritten(key) && outcomes.wasServed(key, 'read', this.#auditBeganAt))
      .slice(0, keysMax);
    const seconds = this.#controls.stopwatch();
    for (let round = 1; ; round++) {
      const isLast = round >= retryRoundsMin && seconds() >= boundSeconds;
      const beganAt = outcomes.position;
      const triedEverywhere: Key[] = [];
      for (const key of keys) if (await this.#writeAtEveryNode(key)) triedEverywhere.push(key);
      keys = triedEverywhere.filter(isUnwritten);
      if (keys.length === 0) return false;
      const othersWorked = await this.#doOthersWork(beganAt);
      noteRound({ access: 'write', keys, othersWorked, ...(isLast && { boundSeconds }) });
      if (isLast) break;
      await this.#controls.wait(retrySeconds);
    }
    this.#hasFoundStuckKey = keys.some(isUnwritten);
    return this.#hasFoundStuckKey;
  }

  /** The load usually shows it, unless all of its keys are stuck. */
  async #doOthersWork(afterIndex: number): Promise<boolean> {
    const { outcomes } = this.#options;
    const key = outcomes.lastServedKey('write');
    if (key === undefined) return false;
    if (!outcomes.wasServed(key, 'write', afterIndex)) await this.#writeAtEveryNode(key);
    return outcomes.wasServed(key, 'write', afterIndex);
  }

  /** Resolves to false if no client was free for some node. */
  async #writeAtEveryNode(key: Key): Promise<boolean> {
    const { nodes } = this.#options;
    const write = () => this.#controls.environment.workload.finalWrite!(key, this.#nextValue++);
    const sent = await runRound(this.#controls, {
      keys: [key],
      nodes,
      threadsPerNode: 1,
      operationOf: write,
    });
    return sent.length === nodes.length;
  }

  #note(entry: Entry): void {
    const { process, type, f, index } = entry;
    if (isClient(process) && type === 'ok') this.#noteSuccess(entry);
    if (!isNemesis(process)) return;
    this.#lastFaultAt = index;
    if (f === 'start' && this.#controls.record.crashed.size === 0)
      this.#lastWriteBeforeCrash = this.#lastWrite;
  }

  #noteSuccess(entry: Entry): void {
    const write = this.#lastWriteBeforeCrash;
    if (!isRead(entry.f)) this.#lastWrite = entry;
    else if (write && entry.key === write.key && !isDeepStrictEqual(entry.value, write.value)) {
      this.#lastWriteBeforeCrash = undefined;
      this.#candidates = this.#candidates.filter((key) => key !== write.key);
    }
  }
}
