/** The `dsp doctor` check of whether each server can get a separate network namespace. */
import { noNetworks, requirements } from '../../runtimes/network/namespaces/available.ts';
import { isRootless } from '../../runtimes/network/namespaces/privileges.ts';
import type { DoctorProbe } from './probe.ts';

export const probeNetworks: DoctorProbe = async () => {
  const why = noNetworks();
  return why === undefined
    ? {
        status: 'ok',
        description: 'a separate network for each server',
        ...(isRootless && { missingCapabilities: ['names.move'] }),
      }
    : {
        status: 'ok',
        description: `servers share the host's network: ${why}`,
        remedy: `servers that listen at every address need separate networks, which need ${requirements}`,
        missingCapabilities: ['names.withdraw', 'names.move'],
      };
};
