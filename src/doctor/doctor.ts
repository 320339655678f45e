/**
 * Checks whether dsp can run on this machine. Nothing is installed, and only dsp's cache is
 * changed; every finding suggests a remedy.
 */
import { messageOf } from '../core/errors.ts';
import { probeClocks } from './clocks.ts';
import { probeDatabases } from './databases.ts';
import { probeDisk } from './disk.ts';
import { probeLoopback } from './loopback.ts';
import { probeServedDisks } from './served-disks.ts';
import { probeServers } from './servers.ts';
import { probeNetworks } from './networks.ts';
import { probeNode } from './node.ts';
import { probeDocker } from './docker.ts';
import { probeNpm, probeToxiproxy } from './programs.ts';
import { probeRuntimes } from './runtimes.ts';

/** `warn`: something optional is missing. `fail`: dsp cannot run here. */
export interface Finding {
  readonly status: 'ok' | 'warn' | 'fail';
  readonly description: string;
  readonly remedy?: string;
}

export interface Diagnosis extends Finding {
  readonly name: string;
}

/** Checks one requirement; an error that it throws counts as `fail`. */
export type Probe = (context: ProbeContext) => Promise<Finding>;

export interface ProbeContext {
  /** Where runs would be written. */
  readonly outFolder: string;
  /** Container images that replace the public ones, by name. */
  readonly images: Readonly<Record<string, string>>;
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
