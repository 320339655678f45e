/** `Atomics.wait`, `waitAsync` and `notify` in virtual time, for single-threaded programs. */
import { currentProcess } from '../../process/node-process.ts';
import type { NodeJsHost } from '../host.ts';
import { realmProgramOf } from './programs.ts';

type Wait = (array: Int32Array, index: number, value: number, timeoutMs?: number) => unknown;

interface Waiter {
  /** The offset in its buffer. */
  readonly offset: number;
  readonly wake: (result: 'ok' | 'timed-out') => void;
}

/** The host of the simulated node that is running. Undefined for all other code. */
function nodeHost(): NodeJsHost | undefined {
  const process = currentProcess();
  return process && realmProgramOf(process)?.host;
}

const offsetOf = (array: Int32Array, index: number): number =>
  array.byteOffset + index * array.BYTES_PER_ELEMENT;

/**
 * Returns replacements for the methods of `Atomics`. Outside of nodes they act like the originals.
 */
export function simulatedAtomics(): object {
  const { wait, waitAsync, notify } = Atomics as unknown as Record<string, Wait>;
  /** The pending calls of `waitAsync`, by buffer. */
  const waiters = new WeakMap<object, Set<Waiter>>();
  const methods: Record<string, Wait> = {
    wait(array, index, value, timeoutMs = Infinity) {
      const host = nodeHost();
      // In a node, no other thread can notify. So the real call only compares the value, and the
      // whole timeout is charged as busy virtual time. An endless wait ends the run.
      const result = wait!(array, index, value, host === undefined ? timeoutMs : 0);
      if (host === undefined || result === 'not-equal') return result;
      if (!(timeoutMs < Infinity)) host.refuse('Atomics.wait for another thread');
      host.occupy?.(Math.max(0, timeoutMs));
      return result;
    },
    waitAsync(array, index, value, timeoutMs = Infinity) {
      const host = nodeHost();
      // A call that does not have to wait is left to the original.
      if (host === undefined || timeoutMs <= 0 || Atomics.load(array, index) !== value)
        return waitAsync!(array, index, value, timeoutMs);
      const { promise, resolve } = Promise.withResolvers<string>();
      const bufferWaiters = waiters.get(array.buffer) ?? new Set<Waiter>();
      const waiter: Waiter = {
        offset: offsetOf(array, index),
        wake: (result) => void (bufferWaiters.delete(waiter) && resolve(result)),
      };
      waiters.set(array.buffer, bufferWaiters.add(waiter));
      // As in Node.js, it does not keep the program alive.
      host.handles?.unref(waiter);
      if (timeoutMs < Infinity) host.after(timeoutMs, () => waiter.wake('timed-out'), waiter);
      return { async: true, value: promise };
    },
    notify(array, index, count = Infinity) {
      const realWokenCount = notify!(array, index, count) as number;
      const due = [...(waiters.get(array.buffer) ?? [])]
        .filter(({ offset }) => offset === offsetOf(array, index))
        .slice(0, count);
      for (const { wake } of due) wake('ok');
      return realWokenCount + due.length;
    },
  };
  return methods;
}
