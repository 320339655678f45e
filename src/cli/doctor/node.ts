/** The `dsp doctor` check of the Node.js version. The launcher already replaces an old one. */
import type { DoctorProbe } from './probe.ts';

const majorNeeded = 26;

export const probeNode: DoctorProbe = async () => {
  const version = process.versions.node;
  return Number.parseInt(version, 10) >= majorNeeded
    ? { status: 'ok', description: `Node ${version}` }
    : {
        status: 'fail',
        description: `Node ${version} is too old`,
        remedy: `set DSP_NODE_BINARY to the path of a Node ${majorNeeded}`,
      };
};
