/** Counts the calls to a served disk, and samples the crash states that it offers around them. */
import { hash } from 'node:crypto';
import {
  type CountedDiskCall,
  type CrashPoint,
  crashPointName,
  type DiskCall,
  diskCallName,
} from '../../../core/faults/crash-point.ts';
import type { CrashState } from '../../../core/faults/crash-state.ts';
import type { NodePhase, PointStates, SeenState } from '../../../core/faults/point-states.ts';
import { TimeShare } from './time-share.ts';

/** These bound the memory for a server whose files have arbitrary names. */
const patternsPerCallMax = 500;
const statesPerPointMax = 64;
/** A point is sampled every time at first, and then less and less often. */
const sampling = { first: 64, shareMin: 1 / 32 };
/** Its multiples fall into step with no cycle of calls. */
const goldenRatio = (Math.sqrt(5) - 1) / 2;
/** Enough to distinguish the sync of a folder after a rename from the one after a removal. */
const trailLength = 3;

export const isSampled = (visit: number): boolean =>
  (visit * goldenRatio) % 1 < Math.max(sampling.first / visit, sampling.shareMin);

export type KeyedState = Pick<SeenState, 'name' | 'key'>;

interface Samples {
  readonly point: string;
  readonly phase: NodePhase;
  visits: number;
  samples: number;
  readonly states: Map<string, SeenState>;
}

export class CallRecord {
  onVisit: ((point: CrashPoint) => void) | undefined;
  readonly #statesNow: () => readonly CrashState[];
  readonly #calls = new Map<string, Map<string, CountedDiskCall>>();
  readonly #points = new Map<string, Samples>();
  /** Separate, so that frequent points leave time for a rare one. */
  readonly #firstSamples = new TimeShare();
  readonly #laterSamples = new TimeShare();
  #phase: NodePhase = 'first-start';
  /** The latest changes. They stand for what is durable, which a signature leaves out. */
  #trail: readonly string[] = [];
  /** At a log line, its kind. It sets a rare moment apart from others after the same calls. */
  #line = '';

  constructor(statesNow: () => readonly CrashState[]) {
    this.#statesNow = statesNow;
  }

  get phase(): NodePhase {
    return this.#phase;
  }

  get calls(): readonly CountedDiskCall[] {
    return [...this.#calls.values()].flatMap((byFiles) => Array.from(byFiles.values()));
  }

  get states(): readonly PointStates[] {
    const sampled = this.#points.values().filter(({ samples }) => samples > 0);
    return Array.from(sampled, ({ point, phase, samples, states }) => ({
      point,
      phase,
      samples,
      states: [...states.values()],
    }));
  }

  beginStart(): void {
    if (this.#phase === 'running') this.#phase = 'start';
    this.#trail = [];
  }

  endStart(): void {
    this.#phase = 'running';
  }

  count({ call, files }: DiskCall): void {
    const byFiles = this.#calls.get(call) ?? new Map<string, CountedDiskCall>();
    this.#calls.set(call, byFiles);
    if (!byFiles.has(files) && byFiles.size >= patternsPerCallMax) return;
    const { count = 0, startCount = 0 } = byFiles.get(files) ?? {};
    const isRunning = this.#phase === 'running';
    byFiles.set(files, {
      call,
      files,
      count: count + Number(isRunning),
      startCount: startCount + Number(!isRunning),
    });
  }

  /** Called before and after each counted call that changes the disk. */
  visit(point: CrashPoint): void {
    this.#line = point.call === 'line' ? point.files : '';
    if (point.moment === 'after' && point.call !== 'line') this.#extendTrail(diskCallName(point));
    // `FirstStartWatch` has the points of the first start.
    if (this.#phase === 'first-start' || !this.#calls.get(point.call)?.has(point.files)) return;
    this.onVisit?.(point);
    const seen = this.#samplesAt(crashPointName(point));
    seen.visits += 1;
    if (!isSampled(seen.visits)) return;
    const time = seen.samples === 0 ? this.#firstSamples : this.#laterSamples;
    const states = time.attempt(() => this.statesNow());
    if (states === undefined) return;
    seen.samples += 1;
    for (const { name, key } of states) {
      const count = seen.states.get(key)?.count ?? 0;
      const hasRoom =
        count > 0 ||
        seen.states.size < statesPerPointMax ||
        seen.states.values().every((state) => state.name !== name);
      if (hasRoom) seen.states.set(key, { name, key, count: count + 1 });
    }
  }

  /** The harshest first. */
  statesNow(withLine = true): KeyedState[] {
    const line = withLine ? this.#line : '';
    return this.#statesNow().map(({ name, signature }) => ({
      name,
      key: hash('sha256', [name, signature, line, ...this.#trail].join('\n')).slice(0, 10),
    }));
  }

  /** A series of equal calls counts as two, however long it is. */
  #extendTrail(name: string): void {
    if (this.#trail.at(-1) === name && this.#trail.at(-2) === name) return;
    this.#trail = [...this.#trail, name].slice(-trailLength);
  }

  #samplesAt(point: string): Samples {
    const phase = this.#phase;
    const id = `${phase} ${point}`;
    if (!this.#points.has(id))
      this.#points.set(id, { point, phase, visits: 0, samples: 0, states: new Map() });
    return this.#points.get(id)!;
  }
}
