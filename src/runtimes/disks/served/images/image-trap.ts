/**
 * Stops the changes to a served disk when it offers a crash state that has no image yet. Unlike
 * `CrashTrap`, it carries the held requests out afterwards, so the node only sees a slow disk.
 */
import {
  type CrashPoint,
  crashPointName,
  diskCallName,
} from '../../../../core/faults/crash-point.ts';
import { leavesDebris } from '../../../../core/faults/crash-state.ts';
import { rankOfLine } from '../../../../core/faults/line-rank.ts';
import type { RecordingEnd, RecordingLimits } from '../../../../core/seams/crash-images.ts';
import { type CallRecord, isSampled, type KeyedState } from '../call-record.ts';

/** A point, with those of its states that need an image. */
export interface Moment {
  readonly point: CrashPoint;
  readonly states: readonly KeyedState[];
}

interface Recording {
  readonly limits: RecordingLimits;
  readonly visits: Map<string, number>;
  readonly covered: Map<string, Set<string>>;
  /** The points and states that have got an image in it. */
  readonly saved: Set<string>;
  hasBegun: boolean;
}

/** What a torn write does depends on its data, so it is saved again after this many changes. */
const changesBetweenRepeats = 50;

export class ImageTrap {
  readonly #record: CallRecord;
  /** By the key of a state, the number of changes at its latest image. */
  readonly #savedAt = new Map<string, number>();
  /** By point and state, over all recordings. */
  readonly #imageCounts = new Map<string, number>();
  readonly #held: (() => void)[] = [];
  #recording: Recording | undefined;
  #pending: Moment | undefined;
  #isFrozen = false;
  #changes = 0;
  /** The names of the states that were saved since the last change. */
  readonly #savedNow = new Set<string>();
  #onPending: ((isPending: boolean) => void) | undefined;

  constructor(record: CallRecord) {
    this.#record = record;
    record.onVisit = (point) => this.#visit(point);
  }

  get isHolding(): boolean {
    return this.#isFrozen || this.#pending !== undefined;
  }

  hold(resume: () => void): void {
    this.#held.push(resume);
  }

  begin(limits: RecordingLimits): void {
    this.#recording = {
      limits,
      visits: new Map(),
      covered: new Map(),
      saved: new Set(),
      hasBegun: !limits.usualCalls?.length,
    };
    this.#savedNow.clear();
  }

  end(): RecordingEnd['covered'] {
    const covered = this.#recording?.covered ?? new Map<string, Set<string>>();
    this.#recording = undefined;
    this.#onPending?.(false);
    this.thaw(true);
    return Array.from(covered, ([point, states]) => [point, [...states]]);
  }

  /** Resolves with true once the disk has stopped at a point, and with false after `end`. */
  untilPending(): Promise<boolean> {
    if (this.#pending || !this.#recording) return Promise.resolve(this.#pending !== undefined);
    return new Promise((resolve) => void (this.#onPending = resolve));
  }

  /** Has no states if a replica has saved them meanwhile. */
  get pending(): Moment | undefined {
    const moment = this.#pending;
    return moment && { point: moment.point, states: this.#wanted(moment) };
  }

  freeze(): void {
    this.#isFrozen = true;
  }

  /** Called for the images of this node and of its replicas. */
  noteSaved({ point, states }: Moment): void {
    for (const { name, key } of states) {
      const id = idOf(point, name);
      this.#savedAt.set(key, this.#changes);
      this.#imageCounts.set(id, (this.#imageCounts.get(id) ?? 0) + 1);
      this.#recording?.saved.add(id);
      this.#savedNow.add(name);
    }
  }

  /** Unless it `endsPending`, a disk that has stopped at its own point stays there. */
  thaw(endsPending: boolean): void {
    this.#isFrozen = false;
    if (endsPending) {
      if (this.#pending) this.#noteIfCovered(this.#pending);
      this.#pending = undefined;
    }
    while (!this.isHolding && this.#held.length > 0) this.#held.shift()!();
  }

  #visit(point: CrashPoint): void {
    const recording = this.#recording;
    if (recording === undefined) return;
    const isLine = point.call === 'line';
    if (point.moment === 'after' && !isLine) {
      this.#changes += 1;
      this.#savedNow.clear();
    }
    if (this.#record.phase !== 'running' && !recording.limits.includesStarts) return;
    recording.hasBegun ||= !isLine && !recording.limits.usualCalls?.includes(diskCallName(point));
    if (!recording.hasBegun) return;
    const visits = (recording.visits.get(crashPointName(point)) ?? 0) + 1;
    recording.visits.set(crashPointName(point), visits);
    if (!isSampled(visits)) return;
    const isDistinctLine =
      isLine && visits === 1 && rankOfLine(point.files) >= recording.limits.lineRankMin;
    this.#offer(point, isDistinctLine);
  }

  #offer(point: CrashPoint, isDistinctLine: boolean): void {
    if (this.#recording === undefined) return;
    // The disk does not change until the pending point is saved, so this one can wait.
    if (this.#pending) return this.hold(() => this.#offer(point, false));
    const states = this.#record
      .statesNow(isDistinctLine)
      .map(({ name, key }) => ({ name, key: `${this.#record.phase} ${key}` }));
    if (this.#noteIfCovered({ point, states })) return;
    this.#pending = { point, states };
    this.#onPending?.(true);
  }

  #noteIfCovered(moment: Moment): boolean {
    if (this.#recording === undefined || this.#wanted(moment).length > 0) return false;
    const covered = this.#recording.covered.getOrInsertComputed(
      crashPointName(moment.point),
      () => new Set(),
    );
    for (const { name } of moment.states) covered.add(name);
    return true;
  }

  #wanted({ point, states }: Moment): KeyedState[] {
    const { limits, saved } = this.#recording!;
    return states.filter(({ name, key }) => {
      if (this.#savedNow.has(name)) return false;
      const id = idOf(point, name);
      const hasRoom =
        point.call !== 'line' && (this.#imageCounts.get(id) ?? 0) < limits.imagesPerStateMax;
      const savedAt = this.#savedAt.get(key);
      if (savedAt === undefined) return hasRoom || !saved.has(id);
      return hasRoom && leavesDebris(name) && this.#changes - savedAt >= changesBetweenRepeats;
    });
  }
}

const idOf = (point: CrashPoint, state: string): string => `${crashPointName(point)}@${state}`;
