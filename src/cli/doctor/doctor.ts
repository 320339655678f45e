/**
 * Checks whether dsp can run on this machine. Nothing is installed or pulled, and only dsp's
 * cache is changed; every finding suggests a remedy.
 */
import { messageOf } from '../../core/errors.ts';
import { probeClocks } from './clocks.ts';
import { probeDatabases } from './databases.ts';
import { probeDisk } from './disk.ts';
import { probeLoad } from './load.ts';
import { probeLoopback } from './loopback.ts';
import type { DoctorProbe, ProbeContext, DoctorResult } from './probe.ts';
import { probeServedDisks } from './served-disks.ts';
import { probeServers } from './servers.ts';
import { probeSignals } from './signals.ts';
import { probeNetworks } from './networks.ts';
import { probeDocker } from './docker.ts';
import { probeNode, probeNpm, probeToxiproxy } from './programs.ts';
import { diagnoseRuntimes, type FaultSupport } from './runtimes.ts';

export interface Diagnosis extends DoctorResult {
  readonly name: string;
  /** Only for `runtimes`. */
  readonly faults?: FaultSupport;
}

const probes: Readonly<Record<string, DoctorProbe>> = {
  node: probeNode,
  npm: probeNpm,
  loopback: probeLoopback,
  servers: probeServers,
  signals: probeSignals,
  networks: probeNetworks,
  disk: probeDisk,
  toxiproxy: probeToxiproxy,
  docker: probeDocker,
  clocks: probeClocks,
  disks: probeServedDisks,
  databases: probeDatabases,
};

/** Returns one diagnosis per probe, in the order of the list, and then `runtimes`. */
export async function examine(context: ProbeContext): Promise<Diagnosis[]> {
  const { load } = context;
  const all = { ...probes, ...(load && { load: () => probeLoad(load) }) };
  const found = await Promise.all(
    Object.entries(all).map(([name, probe]) => diagnose(name, probe, context)),
  );
  const byName = Object.fromEntries(found.map((each) => [each.name, each]));
  return [...found, { name: 'runtimes', ...diagnoseRuntimes(byName) }];
}

async function diagnose(
  name: string,
  probe: DoctorProbe,
  context: ProbeContext,
): Promise<Diagnosis> {
  try {
    return { name, ...(await probe(context)) };
  } catch (thrown) {
    return { name, status: 'fail', description: messageOf(thrown) };
  }
}
