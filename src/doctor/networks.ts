/** Whether servers can have networks of their own. */
import { noNetworks } from '../runtimes/network/namespaces/choice.ts';
import type { Probe } from './doctor.ts';

export const probeNetworks: Probe = async () => {
  const why = noNetworks();
  return why === undefined
    ? { status: 'ok', description: 'a network of its own for each server' }
    : {
        status: 'ok',
        description: `servers share the host's network: ${why}`,
        remedy: 'networks of their own need Linux, root, ip and nft',
      };
};
