/**
 * Removes this host's interface to the network of a run whose dsp process was killed. The interface
 * is one end of a veth pair. The other end is in the hub, the network namespace that connects the
 * nodes (`../network/namespaces`). The pair would disappear with the hub, but connections with
 * unacknowledged data keep that alive for minutes.
 */
import { spawnSync } from 'node:child_process';
import { liveGroups, type RunRecord } from './run-record.ts';

/**
 * The name under which a run records the process group that keeps its namespaces open. The group's
 * leader is in the hub.
 */
export const keepersGroup = 'networks';

/** Deletes the hub's end, because the name of this host's end may be another run's by now. */
export function removeHostInterface(run: RunRecord): void {
  const hub = liveGroups(run).find(({ what }) => what === keepersGroup);
  if (hub === undefined) return;
  spawnSync('nsenter', [`--net=/proc/${hub.pid}/ns/net`, 'ip', 'link', 'delete', 'host'], {
    stdio: 'ignore',
    timeout: 5000,
  });
}
