/** Whether the clocks of servers that run as processes can be skewed. */
import { noClockSkew } from '../../runtimes/clocks/try.ts';
import type { Probe } from './probe.ts';

export const probeClocks: Probe = async () => {
  const obstacle = await noClockSkew();
  return obstacle === undefined
    ? { status: 'ok', description: 'servers that run as processes can have clock skew' }
    : {
        status: 'warn',
        description: `${obstacle.why}, so --nemesis clock does not work for servers`,
        remedy: `${obstacle.remedy}; clock skew works everywhere for dsp's own systems`,
      };
};
