/**
 * Orders the first starts within a role. A member that joins another needs that one to be up. But
 * the first member of a quorum may never be ready alone, so `startsAfter` waits only for a while.
 */
import type { NodeId } from '../core/model/ids.ts';
import { memberAt, roleAt } from '../core/model/roles.ts';
import { roleOf } from '../core/model/topology.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import type { Startup } from './readiness.ts';
import { type Clock, nsPerMs } from '../core/time.ts';

export interface MemberOrder {
  /** Resolves when the node may start. */
  turnOf(node: NodeId): Promise<unknown>;
  /** Extends a first start by the time for which the node's peers may be held back. */
  withTimeForPeers(startup: Startup): Startup;
  /** Called for each launch; `ready` rejects if that one fails. */
  onLaunch(node: NodeId, ready: Promise<unknown>): void;
}

const headStartMsMax = 10_000;
/**
 * A seed listens before it has elected itself, which takes hashicorp/raft up to 2 s. Started by
 * hand it always gets that time, and some seeds drop a join that comes earlier, or crash on it.
 */
const electionMsMax = 3000;

/** Undefined if no node waits for another of its role. */
export function memberOrderOf(
  spec: Pick<ClusterSpec, 'system' | 'topology' | 'readyTimeoutMs'>,
  clock: Clock,
): MemberOrder | undefined {
  const { topology, readyTimeoutMs } = spec;
  if (!topology.nodes.some((node) => followsMember(spec, node))) return undefined;
  const eventPerNode = () =>
    new Map(topology.nodes.map((node: string) => [node, Promise.withResolvers<void>()]));
  const readiness = eventPerNode();
  const headStarts = eventPerNode();
  const headStartMs = Math.min(readyTimeoutMs, headStartMsMax);
  return {
    withTimeForPeers(startup) {
      const { nodes } = roleOf(topology, startup.node)!;
      const later = nodes.filter((node) => memberAt(spec, node).startsAfter?.length);
      return { ...startup, timeoutMs: startup.timeoutMs + later.length * headStartMs };
    },
    turnOf(node) {
      const { dependsOn = [], startsAfter = [] } = memberAt(spec, node);
      // With a small `--nodes`, some members are not part of the run.
      const awaited = [
        ...dependsOn.flatMap((other) => readiness.get(other)?.promise ?? []),
        ...startsAfter.flatMap((other) => headStarts.get(other)?.promise ?? []),
      ];
      return Promise.all(awaited);
    },
    onLaunch(node, ready) {
      const { resolve: endHeadStart } = headStarts.get(node)!;
      const cancel = clock.after(headStartMs * nsPerMs, endHeadStart);
      const { resolve: allowJoins } = readiness.get(node)!;
      const onReady = (): void => {
        cancel();
        endHeadStart();
        if (isSeed(spec, node))
          clock.after(Math.min(readyTimeoutMs, electionMsMax) * nsPerMs, allowJoins);
        else allowJoins();
      };
      // A member that exits without its peers may be started again, and then needs them.
      void ready.then(onReady, () => {
        cancel();
        endHeadStart();
      });
    },
  };
}

/** Whether other members wait to join this one. A Compose file states its own conditions. */
const isSeed = (spec: Pick<ClusterSpec, 'system' | 'topology'>, node: NodeId): boolean =>
  roleAt(spec, node).service === undefined &&
  spec.topology.nodes.some((other) => memberAt(spec, other).dependsOn?.includes(node));

export function followsMember(
  spec: Pick<ClusterSpec, 'system' | 'topology'>,
  node: NodeId,
): boolean {
  const { dependsOn = [], startsAfter = [] } = memberAt(spec, node);
  return dependsOn.length + startsAfter.length > 0;
}
