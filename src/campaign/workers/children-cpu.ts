/** The CPU time of this process's children, which `process.cpuUsage` leaves out. */
import { readFileSync } from 'node:fs';

/** The unit of the times in /proc (`USER_HZ`). */
const ticksPerSecond = 100;

/** Counts all exited children and their descendants. 0 on systems other than Linux. */
export function childrenCpuSeconds(): number {
  if (process.platform !== 'linux') return 0;
  const stat = readFileSync('/proc/self/stat', 'latin1');
  // The fields are counted from the `)` that ends field 2, the program's name, which may contain
  // spaces. So 14 and 15 are the fields 16 and 17 of proc(5): `cutime` and `cstime`.
  const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(14, 16).map(Number);
  return (user! + system!) / ticksPerSecond;
}
