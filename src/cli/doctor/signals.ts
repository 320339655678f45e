/** The `dsp doctor` check of whether nodes and clients can signal other processes. */
import { whyNoSignalScope } from '../../core/host/signal-scope.ts';
import type { DoctorProbe } from './probe.ts';

export const probeSignals: DoctorProbe = async () => {
  const why = whyNoSignalScope();
  return why === undefined
    ? { status: 'ok', description: 'nodes and clients cannot end your running programs' }
    : {
        status: 'warn',
        description: `nodes and clients can signal your other processes: ${why}`,
        remedy: 'if one ends processes by name, use dsp container or --runtime docker',
      };
};
