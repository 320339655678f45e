/**
 * Decides whether a run needs the relay (`src/network/relay`), which reads connections and injects
 * faults into single ones, and starts it as a process of this host.
 */
import { fileURLToPath } from 'node:url';
import { extname } from 'node:path';
import { environmentError, messageOf } from '../../core/errors.ts';
import { startChild } from '../../core/host/processes.ts';
import { connectChild } from '../../core/host/rpc.ts';
import { probeScripts } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { RelayApi } from '../../network/relay/relay.ts';
import type { RelayOptions } from '../../network/relay/relayed.ts';
import { needsRelay } from '../capabilities.ts';
import { nodeFlags } from '../node-flags.ts';

const ownProgram = fileURLToPath(
  new URL(`../../network/relay/relay-main${extname(import.meta.url)}`, import.meta.url),
);

export interface RelayProcess extends AsyncDisposable {
  readonly api: RelayApi;
}

/**
 * Starts the relay with `start` and returns its options, or returns undefined if the run has no use
 * for one. If a fault needs the relay, a failure to open it ends the run. If it would only read the
 * traffic (`readsLinks`), the run goes on with a warning.
 */
export function relayFor(spec: ClusterSpec, start: () => RelayApi): RelayOptions | undefined {
  const { seed, needs, readsLinks, decrypts, protocolOf, warn } = spec;
  if (!needsRelay(spec) && readsLinks !== true) return undefined;
  const onFailure = (error: unknown): undefined => {
    warn?.(`the links are not read, and no statement is held back: ${messageOf(error)}`);
  };
  // Unless the plan decides, traffic is read only for the faults that must understand it.
  const reads =
    readsLinks ??
    (['links.lose-replies', 'links.errors', 'links.stall'] as const).some((need) =>
      needs.includes(need),
    );
  const options = { api: start(), scripts: probeScripts(spec), seed, reads, decrypts, protocolOf };
  return needsRelay(spec) ? options : { ...options, onFailure };
}

/**
 * `prefix` is a command prefix that enters the network in which the relay must run. `program` lets
 * a benchmark start the built relay from the sources.
 */
export function startRelay(
  prefix: readonly string[],
  onSpawn: (pid: number) => void,
  program: string = ownProgram,
): RelayProcess {
  const [file, ...args] = [...prefix, process.execPath, ...nodeFlags, program] as const;
  const child = startChild(file, args, {
    stdio: ['ignore', 'ignore', 'ignore'],
    ipc: true,
    detached: true,
  });
  const relay = connectChild<RelayApi>(child, {
    failed: (message) => environmentError(`${name} failed: ${message}`),
    exited: () => environmentError(`${name} has ended`),
  });
  // If the process did not start, the API's calls reject.
  if (child.pid !== undefined) onSpawn(child.pid);
  return relay;
}

const name = 'the relay on the links';
