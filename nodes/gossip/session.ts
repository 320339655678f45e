/** A client's session with a gossiping node. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { LeaveCall, Session, Value } from '../../src/core/seams/system.ts';
import type { ConvergenceCalls } from '../../workloads/convergence.ts';
import type { DetectionCalls } from '../../workloads/detection.ts';
import type { MembershipCalls } from '../../workloads/membership.ts';
import type { SetCalls } from '../../workloads/set.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession } from '../kit/session.ts';
import type { GossipCall } from './calls.ts';

export type GossipSession = Session<
  ConvergenceCalls & DetectionCalls & MembershipCalls & SetCalls & LeaveCall
>;

/** Resolves when the node has sent its welcome; rejects with `not-connected`. */
export async function openSession(env: ClientEnv, client: string): Promise<GossipSession> {
  const { request, isOpen, close } = await openRequestSession<GossipCall>(env, client);
  const list = async <T>(call: GossipCall, signal: AbortSignal): Promise<readonly T[]> => {
    const result = await request(call, signal);
    if (Array.isArray(result)) return result as readonly T[];
    throw new SessionError('bad-answer', `not a list: ${JSON.stringify(result)}`);
  };
  return {
    'add-to-set': async (set, element, signal) =>
      void (await request({ call: 'add-to-set', set, element }, signal)),
    'read-set': (set, signal) => list({ call: 'read-set', set }, signal),
    put: async (key, value, signal) => void (await request({ call: 'put', key, value }, signal)),
    get: async (key, signal) => (await request({ call: 'get', key }, signal)) as Value,
    members: (signal) => list({ call: 'members' }, signal),
    'suspected-nodes': (signal) => list({ call: 'suspected-nodes' }, signal),
    'leave-cluster': async (signal) => void (await request({ call: 'leave-cluster' }, signal)),
    isOpen,
    close,
  };
}
