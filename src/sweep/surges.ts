/**
 * Bounds the surges of real nodes by their operations. Bounded by time alone, a faster host or a
 * cheaper path would only make more of them.
 */
import { snapshotInstalled, snapshotTaken } from '../core/model/system-events.ts';
import type { StepControls } from './controls.ts';

/**
 * The operations for each second of a surge. A system that declares no event may still compact
 * after so many writes, and nothing would show that it has got there.
 */
const opsPerSecond = { afterEvents: 300, withoutEvents: 1000 };
/** Enough to fill every queue between the clients and the disks. */
const lead = { operations: 100, seconds: 0.3 };

/** The declared events that have occurred during a surge, by sweep. */
const eventsOfLoad = new WeakMap<StepControls, Set<string>>();

/** Raises the load, and resolves when a crash would meet requests in every stage. */
export async function surgeTowardsCrash(controls: StepControls): Promise<void> {
  const { traffic, environment } = controls;
  const wanted = environment.isRealTime ? traffic.completions + lead.operations : Infinity;
  controls.driver.isHeld = false;
  controls.load.surge();
  await controls.load.work(lead.seconds, () => traffic.completions >= wanted);
}

/** A surge that is meant to lead the nodes to their snapshots and compactions. */
export class LongSurge {
  readonly #controls: StepControls;
  readonly #countsBefore: ReadonlyMap<string, number>;
  readonly #awaited: readonly string[];
  readonly #ofLoad: Set<string>;

  /** With `seeksEvents`, it also tries for the declared events that have never occurred. */
  constructor(controls: StepControls, { seeksEvents = false } = {}) {
    this.#controls = controls;
    const names = controls.environment.observedEvents?.() ?? [];
    const declared = names.filter((name) => name !== snapshotInstalled);
    this.#countsBefore = new Map(declared.map((name) => [name, this.#countOf(name)]));
    this.#ofLoad = eventsOfLoad.get(controls) ?? new Set([snapshotTaken]);
    eventsOfLoad.set(controls, this.#ofLoad);
    this.#awaited = declared.filter(
      (name) => this.#ofLoad.has(name) || (seeksEvents && this.#countsBefore.get(name) === 0),
    );
  }

  /**
   * Takes the whole time, because servers also have timers. Once the operations are done, the rest
   * of it has the usual load. The load is raised again when it resolves.
   */
  async run(seconds: number): Promise<void> {
    const controls = this.#controls;
    const { traffic, environment } = controls;
    controls.load.surge();
    if (!environment.isRealTime) return controls.load.work(seconds);
    const elapsed = controls.stopwatch();
    const rate = opsPerSecond[this.#awaited.length > 0 ? 'afterEvents' : 'withoutEvents'];
    const wanted = traffic.completions + rate * seconds;
    await controls.load.work(seconds, () => traffic.completions >= wanted && this.#hasReachedAll());
    controls.load.usual();
    await controls.wait(seconds - elapsed());
    controls.load.surge();
    for (const name of this.#countsBefore.keys())
      if (this.#gainOf(name) > 0) this.#ofLoad.add(name);
  }

  /** The second snapshot of a node is the first that has an older one to remove. */
  #hasReachedAll(): boolean {
    const { length } = this.#controls.environment.faultNodes;
    return this.#awaited.every((name) => this.#gainOf(name) >= 2 * length);
  }

  #gainOf(name: string): number {
    return this.#countOf(name) - this.#countsBefore.get(name)!;
  }

  #countOf(name: string): number {
    const { environment } = this.#controls;
    return environment.countEvent(name, environment.faultNodes) ?? 0;
  }
}
