/**
 * The `dsp doctor` check of whether servers that find their peers by host name can run as local
 * processes. Each needs a separate hosts file.
 */
import { noHostsFile } from '../../runtimes/process/hosts-file.ts';
import type { DoctorProbe } from './probe.ts';

export const probeServers: DoctorProbe = async () => {
  const why = noHostsFile();
  if (why !== undefined && process.platform === 'linux')
    return {
      status: 'warn',
      description: why,
      remedy:
        'services and their databases run as processes; clusters such as etcd run under --runtime docker',
    };
  return why === undefined
    ? {
        status: 'ok',
        description: 'servers such as etcd can run as processes, with separate hosts files',
      }
    : {
        status: 'warn',
        unavailableIn: ['process'],
        description: why,
        remedy: 'servers such as etcd run under --runtime docker',
      };
};
