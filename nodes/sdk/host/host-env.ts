/** Env for a real process. Only this folder of `nodes/` may use the operating system. */
import type { NodeConfig } from '../../../src/core/seams/system.ts';
import { seededRandom } from '../../../src/core/random.ts';
import type { Env } from '../env.ts';
import { EndOfTurn } from './end-of-turn.ts';
import { hostNetwork } from './network.ts';
import { faultyHost, healthyHost } from './node-host.ts';
import { TraceFile } from './trace-file.ts';

export function hostEnv(config: NodeConfig): Env {
  const random = seededRandom(config.seed).fork(config.id);
  const trace = new TraceFile(config.id, config.traceFile, config.clockOffsetNs);
  const endOfTurn = new EndOfTurn(() => trace.flush());
  return {
    node: config.id,
    ...(config.hasHostFaults
      ? faultyHost(config.dataFolder, random.fork('disk-errors'))
      : healthyHost(config.dataFolder)),
    random,
    network: hostNetwork(config, (send) => endOfTurn.send(send)),
    trace(event, fields) {
      trace.add(event, fields);
      endOfTurn.flushTrace();
    },
    log: (line) => void process.stderr.write(`${line}\n`),
    exit(status) {
      trace.close();
      process.exit(status);
    },
  };
}
