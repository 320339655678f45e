/** Measures how much of this host's processors is unused. */
import { availableParallelism, cpus } from 'node:os';

/** Returns a function that gives the average number of idle cores since this call. */
export function watchIdleCores(): () => number {
  const startMs = performance.now();
  const idleMsBefore = idleMs();
  return () => {
    const idle = (idleMs() - idleMsBefore) / (performance.now() - startMs);
    // In a container, dsp may use only some of the cores, and any busy one may be among them.
    return availableParallelism() - (cpus().length - idle);
  };
}

const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0);
