/**
 * Keeps a thread without a session from its next operation until a process of the client program is
 * free for it. Long waits are marked in the history: a system that gets no requests cannot show
 * that it is available.
 */
import { type Clock, nsPerMs } from '../../core/time.ts';
import type { Lateness } from '../phases/host-lateness.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { Delay } from '../verdict/overload.ts';

/** The `f` of the mark, whose value is a `Lateness`: a period in which some thread was waiting. */
export const clientsWaited = 'clients-waited';

export const slowClientProgram: Delay = ({ late, span }) =>
  `clients waited ${late} s in ${span} s for processes of the client program, so this may not be the fault of the system; ` +
  'give its driver the timeoutMs of connect, so that fewer processes hang';

export interface ClientGate {
  /** If true, a process is set aside for the thread. */
  mayOpen(thread: number): boolean;
  /** Reports that the thread takes its process. */
  opens(thread: number): void;
  noteBy(interpreter: Pick<Interpreter, 'note'>, clock: Clock, originNs: number): void;
  /** Notes the current, unfinished wait. */
  flush(): void;
}

/** Shorter waits are the round trip of a `close`. */
const waitMsMin = 100;

export function clientGate(pool: { readonly idleCount: number }, threads: number): ClientGate {
  const served = new Set(Array.from({ length: threads }, (_, thread) => thread));
  const waiting = new Set<number>();
  let interpreter: Pick<Interpreter, 'note'> | undefined;
  let nowNs = () => 0;
  let fromNs = 0;
  const note = () => {
    const toNs = nowNs();
    const lateMs = Math.round((toNs - fromNs) / nsPerMs);
    if (lateMs < waitMsMin) return;
    const wait: Lateness = { fromNs, toNs, lateMs, lateMsMax: lateMs };
    interpreter?.note(clientsWaited, wait);
  };
  return {
    mayOpen(thread) {
      if (served.has(thread) || pool.idleCount > served.size) {
        served.add(thread);
        if (waiting.delete(thread) && waiting.size === 0) note();
        return true;
      }
      if (waiting.size === 0) fromNs = nowNs();
      waiting.add(thread);
      return false;
    },
    opens: (thread) => void served.delete(thread),
    noteBy(opened, clock, originNs) {
      interpreter = opened;
      nowNs = () => clock.now() - originNs;
    },
    flush() {
      if (waiting.size > 0) note();
      waiting.clear();
    },
  };
}
