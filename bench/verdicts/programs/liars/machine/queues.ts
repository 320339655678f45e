/** Queues whose received messages become visible again unless they are acknowledged. */
import { traits } from '../traits.ts';
import type { Calls } from './calls.ts';

const hiddenMs = 1500;
const oddEvery = 15;

export function queueCalls(nowMs: () => number): Calls {
  /** For each queue, when each of its elements becomes visible. */
  const queues = new Map<string, Map<number, number>>();
  const queue = (name: string): Map<number, number> =>
    queues.get(name) ?? queues.set(name, new Map()).get(name)!;
  let takes = 0;
  function take(name: string, isHidden: boolean): number | null {
    const entries = queue(name).entries();
    const [element] = entries.find(([, visibleMs]) => visibleMs <= nowMs()) ?? [];
    if (element === undefined) return null;
    const mishap = ++takes % oddEvery === 0 && traits.queue;
    if (mishap === 'repeats') return element;
    if (isHidden && traits.queue !== 'drops') queue(name).set(element, nowMs() + hiddenMs);
    else queue(name).delete(element);
    return mishap === 'drops' ? null : element;
  }
  let acknowledgements = 0;
  return {
    enqueue: (name: string, element: number) => void queue(name).set(element, 0),
    dequeue: (name: string) => take(name, false),
    receive: (name: string) => take(name, true),
    acknowledge(name: string, element: number) {
      const isForgotten = traits.queue === 'repeats' && ++acknowledgements % oddEvery === 0;
      if (!isForgotten) queue(name).delete(element);
    },
  };
}
