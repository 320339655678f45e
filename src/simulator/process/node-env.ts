/**
 * Builds the Env of a simulated process. Env (`nodes/sdk`) is the interface through which dsp's own
 * node programs use clocks, timers, connections and files.
 */
import type { Env } from '../../../nodes/sdk/env.ts';
import type { NodeClock } from '../../../nodes/sdk/node-clock.ts';
import type { SimulatedDisk } from '../../runtimes/disks/model/disk.ts';
import { simulatedFiles } from '../disk/files.ts';
import type { SimulatedNetwork } from '../network/network.ts';
import type { NodeProcess } from './node-process.ts';

/** What belongs to the process itself, and what it shares with its host and the cluster. */
export interface NodeEnvParts extends Pick<Env, 'random' | 'trace' | 'log' | 'exit'> {
  readonly process: NodeProcess;
  readonly clock: NodeClock;
  readonly disk: SimulatedDisk;
  readonly network: SimulatedNetwork;
}

/** Timers, files and connections that outlive the process have no effect on it. */
export function nodeEnv(parts: NodeEnvParts): Env {
  const { process, clock, disk, network, random, trace, log, exit } = parts;
  const { time } = network;
  return {
    node: process.host,
    wallNow: () => clock.wallNow(),
    monotonicNow: () => clock.monotonicNow(),
    after(delayMs, callback) {
      // The flag is needed besides `time.cancel`: the event may already have fired, while its
      // callback still waits in a paused process.
      let isCancelled = false;
      // The node's clock may drift, so the delay is converted to true time.
      const event = time.schedule(clock.trueDurationMs(delayMs), () =>
        process.run(() => isCancelled || callback()),
      );
      return () => {
        isCancelled = true;
        time.cancel(event);
      };
    },
    random,
    network: {
      listen: (accept) => Promise.resolve(network.listen(process, accept)),
      connect: (to, events) => network.dial(process, to, events),
    },
    files: simulatedFiles(disk, process, time),
    trace(event, fields) {
      if (process.state !== 'dead') trace(event, fields);
    },
    log,
    exit,
  };
}
