/** The CPU time of this process's children, which `process.cpuUsage` leaves out. */
import { readFileSync } from 'node:fs';

const ticksPerSecond = 100;

/** Counts all exited children and their descendants. 0 on systems other than Linux. */
export function childrenCpuSeconds(): number {
  if (process.platform !== 'linux') return 0;
  const stat = readFileSync('/proc/self/stat', 'latin1');
  const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(14, 16).map(Number);
  return (user! + system!) / ticksPerSecond;
}
