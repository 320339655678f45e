/**
 * Orders the first starts within a role. A member that joins another needs that one to be up. But
 * the first member of a quorum may never be ready alone, so `startsAfter` waits only for a while.
 */
import type { NodeId } from '../core/model/ids.ts';
import { memberAt } from '../core/model/roles.ts';
import { roleOf } from '../core/model/topology.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import { type Clock, nsPerMs } from '../core/time.ts';

export interface MemberOrder {
  /** Resolves when the node may start. */
  turnOf(node: NodeId): Promise<unknown>;
  /** Called for each launch; `ready` rejects if that one fails. */
  onLaunch(node: NodeId, ready: Promise<unknown>): void;
}

const headStartMsMax = 5000;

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
  return {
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
      // Even in a chain, the last member must start well before the first one's time is up.
      const shareMs = Math.floor(readyTimeoutMs / 2 / roleOf(topology, node)!.nodes.length);
      const { resolve: endHeadStart } = headStarts.get(node)!;
      const cancel = clock.after(Math.min(shareMs, headStartMsMax) * nsPerMs, endHeadStart);
      const onReady = (): void => {
        cancel();
        endHeadStart();
        readiness.get(node)!.resolve();
      };
      // A member that exits without its peers may be started again, and then needs them.
      void ready.then(onReady, () => {
        cancel();
        endHeadStart();
      });
    },
  };
}

export function followsMember(
  spec: Pick<ClusterSpec, 'system' | 'topology'>,
  node: NodeId,
): boolean {
  const { dependsOn = [], startsAfter = [] } = memberAt(spec, node);
  return dependsOn.length + startsAfter.length > 0;
}
