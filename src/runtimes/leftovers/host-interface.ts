/**
 * Removes this host's interface to the network of a run whose controller was killed. The interface
 * would disappear with the hub's namespace (`../network/namespaces`), but connections with
 * unacknowledged data keep that alive for minutes.
 */
import { spawnSync } from 'node:child_process';
import { liveGroups, type RunRecord } from './run-record.ts';

/** The group that keeps a run's namespaces open. Its leader is in the hub. */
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
