/**
 * The reaper: a small process that outlives the controller just long enough to clean up.
 *
 * On stdin the controller reports the process groups that it has started (`+pid`) and those that
 * have ended (`-pid`). When stdin closes, for whatever reason, the reaper kills all remaining
 * groups, removes everything else that the run's record names, and exits. It also kills stopped
 * groups, whose nodes could not notice the controller's end by themselves.
 */
import { createInterface } from 'node:readline';
import { removeHostInterface } from '../leftovers/host-interface.ts';
import { removeRun } from '../leftovers/leftovers.ts';
import { readRecord } from '../leftovers/run-record.ts';
import { writersOfLogs } from '../leftovers/unrecorded.ts';
import { familyOf, signalNode } from './group.ts';

const groups = new Set<number>();

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});

for await (const line of createInterface({ input: process.stdin })) {
  const pid = Number(line.slice(1));
  if (line.startsWith('+')) groups.add(pid);
  else if (line.startsWith('-')) groups.delete(pid);
}

// After an orderly end there is no record.
const [run] = readRecord(process.argv[2]!);
if (run !== undefined) {
  removeHostInterface(run);
  for (const pid of writersOfLogs(run.folder)) groups.add(familyOf(pid)?.group ?? pid);
}
for (const pid of groups) signalNode(pid, 'SIGKILL');
if (run !== undefined) await removeRun(run);
process.exit(0);
