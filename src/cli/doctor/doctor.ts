/**
 * Checks whether dsp can run on this machine. Nothing is installed, and only dsp's cache is
 * changed; every finding suggests a remedy.
 */
import { messageOf } from '../../core/errors.ts';
import { probeClocks } from './clocks.ts';
import { probeDatabases } from './databases.ts';
import { probeDisk } from './disk.ts';
import { probeLoopback } from './loopback.ts';
import type { Probe, ProbeContext, Finding } from './probe.ts';
import { probeServedDisks } from './served-disks.ts';
import { probeServers } from './servers.ts';
import { probeNetworks } from './networks.ts';
import { probeNode } from './node.ts';
import { probeDocker } from './docker.ts';
import { probeNpm, probeToxiproxy } from './programs.ts';
import { probeRuntimes } from './runtimes.ts';

export interface Diagnosis extends Finding {
  readonly name: string;
}

const probes: Readonly<Record<string, Probe>> = {
  node: probeNode,
  npm: probeNpm,
  loopback: probeLoopback,
  servers: probeServers,
  networks: probeNetworks,
  disk: probeDisk,
  toxiproxy: probeToxiproxy,
  docker: probeDocker,
  clocks: probeClocks,
  disks: probeServedDisks,
  databases: probeDatabases,
  runtimes: probeRuntimes,
};

/** Returns one diagnosis per probe, in the order of the list. */
export const examine = (context: ProbeContext): Promise<Diagnosis[]> =>
  Promise.all(Object.entries(probes).map(([name, probe]) => diagnose(name, probe, context)));

async function diagnose(name: string, probe: Probe, context: ProbeContext): Promise<Diagnosis> {
  try {
    return { name, ...(await probe(context)) };
  } catch (thrown) {
    return { name, status: 'fail', description: messageOf(thrown) };
  }
}
