/**
 * Admission control for a client program. A thread without a session gets no operation until a
 * process can serve it. Long waits are marked in the history, because a system that gets no
 * requests cannot show that it is available.
 */
import { type Clock, nsPerMs } from '../../core/time.ts';
import type { Lateness } from '../phases/host-lateness.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { Delay } from '../verdict/overload.ts';

/** The `f` of the mark, whose value is a `Lateness`: a period in which some thread was waiting. */
export const clientsWaited = 'clients-waited';

/** The explanation in a verdict that such waits have weakened. */
export const slowClientProgram: Delay = ({ late, span }, summary) =>
  `clients waited ${late} s in ${span} s for processes of the client program, so this may not be the fault of the system; ` +
  `give its driver the timeoutMs of connect, so that fewer processes hang: ${summary}`;

export interface ClientAdmission {
  /** Reserves a process for the thread; false if none is free. */
  mayOpen(thread: number): boolean;
  /** Consumes the thread's reservation. */
  claim(thread: number): void;
  /** Starts to record waits in the history, with times measured from `originNs`. */
  attach(interpreter: Pick<Interpreter, 'note'>, clock: Clock, originNs: number): void;
  /** Records the wait in progress, if any. */
  flush(): void;
}

/** Shorter waits are not recorded: they are just the round trip of a `close`. */
const waitMsMin = 100;

export function clientAdmission(
  pool: { readonly idleCount: number },
  threads: number,
): ClientAdmission {
  // The threads that may count on an idle process. At the start there is one for each.
  const reserved = new Set(Array.from({ length: threads }, (_, thread) => thread));
  const waiting = new Set<number>();
  let interpreter: Pick<Interpreter, 'note'> | undefined;
  let nowNs = () => 0;
  // When the current period with waiting threads began.
  let fromNs = 0;
  const recordWait = () => {
    const toNs = nowNs();
    const lateMs = Math.round((toNs - fromNs) / nsPerMs);
    if (lateMs < waitMsMin) return;
    const wait: Lateness = { fromNs, toNs, lateMs, lateMsMax: lateMs };
    interpreter?.note(clientsWaited, wait);
  };
  return {
    mayOpen(thread) {
      if (reserved.has(thread) || pool.idleCount > reserved.size) {
        reserved.add(thread);
        const wasWaiting = waiting.delete(thread);
        if (wasWaiting && waiting.size === 0) recordWait();
        return true;
      }
      if (waiting.size === 0) fromNs = nowNs();
      waiting.add(thread);
      return false;
    },
    claim: (thread) => void reserved.delete(thread),
    attach(opened, clock, originNs) {
      interpreter = opened;
      nowNs = () => clock.now() - originNs;
    },
    flush() {
      if (waiting.size > 0) recordWait();
      waiting.clear();
    },
  };
}
