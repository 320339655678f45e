/** The `dsp doctor` check of whether clock skew can be injected into servers. */
import { hasCapability } from '../../core/host/privileges.ts';
import { noClockSkew } from '../../runtimes/clocks/try.ts';
import type { DoctorProbe } from './probe.ts';

export const probeClocks: DoctorProbe = async () => {
  const obstacle = await noClockSkew();
  if (obstacle !== undefined)
    return {
      status: 'warn',
      unavailableIn: ['process', 'docker'],
      description: `${obstacle.why}, so --nemesis clock does not work for servers`,
      remedy: `${obstacle.remedy}; clock skew works everywhere for dsp's own systems`,
    };
  const description = 'servers can have clock skew';
  return process.getuid?.() === 0 && hasCapability('SYS_PTRACE')
    ? { status: 'ok', description }
    : {
        status: 'ok',
        unavailableIn: ['docker'],
        description: `${description}; not in containers, because that needs root with CAP_SYS_PTRACE`,
      };
};
