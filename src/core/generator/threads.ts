/**
 * The threads of a run: which are free, and which process each one runs as.
 *
 * Thread t begins as process t. When a client's process is retired, the thread's next process is
 * that number plus the number of client threads, so processes are never reused, and the thread can
 * be computed from the process. A nemesis's thread and process have the same name and are never
 * retired.
 */
import { nemesisProcess, type ProcessId } from '../history/entry.ts';
import type { GeneratorContext, ThreadId } from '../seams/generator.ts';

export interface Threads {
  /** Clients in ascending order, then nemeses in the given order. */
  readonly all: readonly ThreadId[];
  /** The longest free first. A live view: it changes as threads are claimed and released. */
  readonly free: readonly ThreadId[];
  /** The context for generators; valid until the next change. */
  context(timeNs: number): GeneratorContext;
  processOf(thread: ThreadId): ProcessId;
  /** Marks a free thread as busy; false if it is not free. */
  claim(thread: ThreadId): boolean;
  release(thread: ThreadId): void;
  /** Gives a client thread a new process. */
  retire(thread: ThreadId): void;
}

/**
 * Creates the threads, all of them free. There must be at least one, or the run could never
 * progress. Their processes are at least `processMin`.
 */
export function threadsOf(
  clientThreads: number,
  nemeses: readonly string[],
  processMin = 0,
): Threads {
  if (clientThreads + nemeses.length === 0) throw new RangeError('there are no threads');
  const clients = Array.from({ length: clientThreads }, (_, thread) => thread);
  const all: readonly ThreadId[] = [...clients, ...nemeses.map(nemesisProcess)];
  const free: ThreadId[] = [...all];
  const firstProcess = Math.ceil(processMin / clientThreads) * clientThreads;
  const processes = clients.map((thread) => firstProcess + thread);
  const processOf = (thread: ThreadId): ProcessId =>
    typeof thread === 'number' ? processes[thread]! : thread;
  const threadOf = (process: ProcessId): ThreadId | undefined => {
    if (typeof process === 'number') {
      const thread = process % clientThreads;
      return processes[thread] === process ? thread : undefined;
    }
    return all.includes(process as ThreadId) ? (process as ThreadId) : undefined;
  };
  return {
    all,
    free,
    context: (timeNs) => ({ timeNs, threads: all, free, processOf, threadOf }),
    processOf,
    claim(thread) {
      const index = free.indexOf(thread);
      if (index < 0) return false;
      free.splice(index, 1);
      return true;
    },
    release(thread) {
      free.push(thread);
    },
    retire(thread) {
      if (typeof thread === 'number') processes[thread]! += clientThreads;
    },
  };
}
