/**
 * A data node's client of the core, the replicated log that holds the map of partitions. It is an
 * ordinary client of that log, connected to any node that responds.
 *
 * Requests are not retried here: the map of partitions shows whether one took effect.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession, type RequestSession } from '../kit/session.ts';
import { casValuesOf, type Reassignment } from '../patterns/fixed-partitions/assigned.ts';
import type { StoreCall } from '../replicated-log/messages.ts';
import type { Env } from '../sdk/env.ts';

export interface CoreClient {
  /** Rejects with a SessionError, and switches to the next node, if there is no reply in time. */
  readonly request: (call: StoreCall) => Promise<unknown>;
  /** Has no effect if the partition is in another state by then. */
  readonly reassign: (reassignment: Reassignment) => Promise<void>;
}

const requestTimeoutMs = 1000;

/** Prefix of the keys of all partitions. */
export const partitionPrefix = 'partition/';

/** How a client within a node connects to another node. */
export const envTo = (env: Env, to: NodeId): ClientEnv => ({
  dial: (events) => env.network.connect(to, events),
  monotonicNow: () => env.monotonicNow(),
  after: (delayMs, callback) => env.after(delayMs, callback),
});

/** `name`: the node's client name at the core. */
export function coreClient(env: Env, core: readonly NodeId[], name: string): CoreClient {
  let nodeIndex = env.random.integer(0, core.length - 1);
  let session: Promise<RequestSession<StoreCall>> | undefined;

  const switchNode = (failedSession: Promise<RequestSession<StoreCall>>): void => {
    if (session !== failedSession) return;
    session = undefined;
    nodeIndex++;
    failedSession.then(({ close }) => close()).catch(() => {});
  };
  const request = async (call: StoreCall): Promise<unknown> => {
    const used = (session ??= openRequestSession<StoreCall>(
      envTo(env, core[nodeIndex % core.length]!),
      name,
    ));
    const timeout = new AbortController();
    const cancel = env.after(requestTimeoutMs, () => timeout.abort());
    try {
      return await (await used).request(call, timeout.signal);
    } catch (thrown) {
      switchNode(used);
      throw thrown;
    } finally {
      cancel();
    }
  };
  return {
    request,
    async reassign(reassignment) {
      const key = partitionPrefix + reassignment.from.start;
      await request({ call: 'compare-and-set', key, ...casValuesOf(reassignment) });
    },
  };
}
