/** What a script has begun without waiting for it: restarts, and actions that repeat. */
import { evidenceOf } from '../../core/faults/evidence.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { StepControls } from '../controls.ts';

const repeatPauseSeconds = 0.1;

const backgrounds = new WeakMap<StepControls, Background>();

/** One for each sweep, because a script that ends early is cleaned up by another. */
export function backgroundOf(controls: StepControls): Background {
  if (!backgrounds.has(controls)) backgrounds.set(controls, new Background(controls));
  return backgrounds.get(controls)!;
}

class Background {
  readonly #controls: StepControls;
  #tasks: Promise<void>[] = [];
  /** The crashes after which a node did not come up. */
  readonly #unhealed = new Set<string>();
  /** The actions that have succeeded in this sweep. */
  readonly #working = new Set<string>();
  #repeating: AbortController | undefined;

  constructor(controls: StepControls) {
    this.#controls = controls;
  }

  /**
   * A node may rightly refuse to start without its peers. So its failed start is not a crash,
   * unless it fails again in `finish`.
   */
  restartAfter(family: string): void {
    const controls = this.#controls;
    const { faultNodes, holdExits } = controls.environment;
    const dead = faultNodes.filter((node) => controls.record.crashed.has(node));
    const releases = dead.map((node) => holdExits?.(node, 'failed-start'));
    this.#begin(async () => {
      const { type, value } = await controls.faults.heal(family);
      const { after = {} } = evidenceOf(value);
      for (const [index, node] of dead.entries()) releases[index]?.(after[node] === 'dead');
      if (type !== 'ok') this.#unhealed.add(family);
    });
  }

  /** A fault may make every run fail. That is a test only of an action that works without one. */
  repeat(action: string, node: NodeId): void {
    const controls = this.#controls;
    const drawn = controls.environment.faultOf(action);
    const order = drawn.order.toSorted((a, b) => Number(b === node) - Number(a === node));
    const { signal } = (this.#repeating ??= new AbortController());
    this.#begin(async () => {
      let hasBegun = false;
      let why: string | undefined;
      while (!signal.aborted) {
        const { type, value } = await controls.faults.attempt(action, { ...drawn, order });
        hasBegun ||= type !== 'fail';
        if (type === 'ok') this.#working.add(action);
        why ??= evidenceOf(value).why;
        await controls.faults.stop(action);
        await controls.wait(repeatPauseSeconds);
      }
      const works =
        this.#working.has(action) || controls.faults.secondsOfStart(action) !== undefined;
      if (!hasBegun || !works)
        controls.notReached(`${action} never succeeded${why ? `: ${why}` : ''}`);
    });
  }

  get isRepeating(): boolean {
    return this.#repeating !== undefined;
  }

  /** An action that is running may end only once the cluster has been healed. */
  stopRepeating(): void {
    this.#repeating?.abort();
    this.#repeating = undefined;
  }

  /** Call it when no fault is active. */
  async finish(): Promise<void> {
    const tasks = this.#tasks;
    this.#tasks = [];
    await Promise.all(tasks);
    for (const family of this.#unhealed) await this.#controls.faults.stop(family);
    this.#unhealed.clear();
  }

  #begin(work: () => Promise<void>): void {
    const task = work();
    // After an interruption, `finish` is not called.
    task.catch(() => {});
    this.#tasks.push(task);
  }
}
