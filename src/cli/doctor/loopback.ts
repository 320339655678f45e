/**
 * The `dsp doctor` check of loopback networking. Nodes and proxies listen on loopback, and on Linux
 * each run uses a separate loopback address.
 */
import { createServer } from 'node:net';
import type { DoctorProbe } from './probe.ts';

export const probeLoopback: DoctorProbe = async () => {
  await listenOnce('127.0.0.1');
  if (process.platform !== 'linux')
    return { status: 'ok', description: 'one loopback address; runs share its ports' };
  await listenOnce('127.1.2.3');
  return { status: 'ok', description: 'a separate loopback address for each run' };
};

/** Rejects if the address cannot be used. */
function listenOnce(host: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', reject);
    server.listen(0, host, () => server.close(() => resolve()));
  });
}
