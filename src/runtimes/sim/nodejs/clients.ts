/**
 * The simulated host of a user's clients: the code of a `dsp.config.ts` lives there, with virtual
 * time and simulated connections, but with the real files and environment variables.
 */
import { AsyncResource } from 'node:async_hooks';
import type { Socket } from 'node:net';
import { usageError } from '../../../core/errors.ts';
import { clientsHost, type NodeId } from '../../../core/ids.ts';
import { originOf } from '../../../core/origin.ts';
import { seededRandom } from '../../../core/random.ts';
import type { Surroundings } from '../../../core/seams/surroundings.ts';
import { type VirtualTime, virtualEpochMs } from '../clock/virtual-time.ts';
import type { SimulatedHostId } from '../network/link.ts';
import type { NetworkProcess, SimulatedNetwork } from '../network/network.ts';
import { forgetClients, keepAdditionsApart } from './additions.ts';
import { bundleFor } from './bundles.ts';
import type { NodeJsHost } from './host.ts';
import { nodeJsOn } from './modules.ts';
import { SimulatedSocket } from './socket.ts';

export interface ClientsHost {
  /** See `Runtime.simulated`. */
  load(path: string): Promise<object>;
  readonly surroundings: Surroundings;
  /** Connects the clients to the cluster's network. */
  join(network: SimulatedNetwork, members: readonly NodeId[]): void;
}

/** The name by which the controller reaches a node without the clients' link. */
export const directName = (node: NodeId): string => `${node}${directly}`;

const directly = '.direct';

export function clientsHostIn(time: VirtualTime): ClientsHost {
  let joined:
    | { readonly network: SimulatedNetwork; readonly members: readonly NodeId[] }
    | undefined;
  const from = (host: SimulatedHostId): NetworkProcess => ({ host, run: inThisContext() });
  const host: NodeJsHost = {
    id: clientsHost,
    random: seededRandom('clients'),
    wallNow: () => virtualEpochMs + time.nowMs,
    monotonicNow: () => time.nowMs,
    after(delayMs, callback) {
      const run = inThisContext();
      return time.after(delayMs, () => run(callback));
    },
    await: (work) => time.await(work),
    refuse(what) {
      throw usageError(`${what} is not simulated${placeOf(new Error(what))}`, insteadHint);
    },
    network: {
      get datagrams() {
        return host.refuse('a UDP socket of the clients');
      },
      listen: () => host.refuse('a server of the clients'),
      isListening: () => false,
      resolve(name) {
        const node = name.endsWith(directly) ? name.slice(0, -directly.length) : name;
        const found = joined?.members.find((member) => member === node);
        return found && (name as SimulatedHostId);
      },
      addressOf: (id) => id,
      dial(to, port, events) {
        const { network } = joined!;
        return to.endsWith(directly)
          ? network.dial(from('controller'), to.slice(0, -directly.length) as NodeId, events, port)
          : network.dial(from(clientsHost), to, events, port);
      },
    },
  };
  const nodeJs = nodeJsOn(host, { process, console });
  return {
    join(network, members) {
      joined = { network, members };
    },
    async load(path) {
      time.turnAfterEveryEvent();
      const bundle = await bundleFor(path);
      forgetClients();
      const running = bundle.run(nodeJs.hostOf(path), nodeJs.globals);
      keepAdditionsApart();
      return running;
    },
    surroundings: {
      connect: (address) => new SimulatedSocket(host, {}).connect(address) as unknown as Socket,
      now: () => time.nowMs,
      timeout: (ms) => nodeJs.globals.AbortSignal.timeout(ms),
    },
  };
}

/** ` at dsp.config.ts:12`, or nothing if the call is not in a user's file. */
export function placeOf(error: Error): string {
  const origin = originOf(error);
  return origin === undefined ? '' : ` at ${origin}`;
}

export const insteadHint =
  '--runtime process runs the same programs with everything that Node.js has';

/**
 * Runs callbacks in the context of the code that creates this, which decides whose uncaught errors
 * are. They are thrown outside of the simulation's loop, which must go on.
 */
function inThisContext(): (callback: () => void) => void {
  const context = new AsyncResource('Client');
  return (callback) =>
    context.runInAsyncScope(() => {
      try {
        callback();
      } catch (error) {
        process.nextTick(() => {
          throw error;
        });
      }
    });
}
