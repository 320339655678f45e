/**
 * Checks the limit on open files. Toxiproxy needs two for each connection of a run, and a
 * connection that it cannot accept would look like a cluster that does not recover.
 */
import { readFileSync } from 'node:fs';
import { environmentError } from '../../core/errors.ts';

/** Throws an environment error if the run needs more open files than a process may have. */
export function refuseFewFiles(links: number, clients: number): void {
  const max = filesMax();
  // An upper estimate: a fixed base, plus an allowance for each link and each client.
  const needed = 64 + 6 * links + 4 * clients;
  if (max < needed)
    throw environmentError(
      `a process may open ${max} files here, and this run takes up to ${needed}`,
      `ulimit -n ${needed}, or fewer --nodes`,
    );
}

/** The hard limit, to which Node.js raises its soft limit. Only known on Linux. */
function filesMax(): number {
  if (process.platform !== 'linux') return Infinity;
  const hard = /^Max open files +\S+ +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1];
  return hard === undefined ? Infinity : Number(hard);
}
