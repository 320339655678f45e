/** Whether nodes can have separate networks here. */
import { spawnSync } from 'node:child_process';
import {
  noContainerNetworks,
  noNetworks,
} from '../../src/runtimes/network/namespaces/available.ts';
import { isAvailable } from './needs.ts';

export const hasNetworks = isAvailable('networks', noNetworks());

export const hasContainerNetworks = isAvailable('networks', noContainerNetworks());

/** Root becomes `nobody` without any capability, and can still read the checkout. */
export const asUser =
  process.getuid?.() === 0 ? ['unshare', '--map-user=65534', '--map-group=65534'] : ['env'];

export const hasUserNamespaces = (): boolean => {
  const trial = [...asUser.slice(1), 'unshare', '--map-root-user', '--net', 'true'];
  const { status } = spawnSync(asUser[0]!, trial);
  return isAvailable('namespaces', status === 0 ? undefined : 'user namespaces are forbidden');
};
