/** What the sandbox of a test command needs to know about its run. */
import type { NodeId } from '../../core/model/ids.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { Address, NodeAddress } from '../../core/seams/system.ts';

export interface SandboxSpec extends Pick<ClusterSpec, 'system' | 'topology' | 'runFolder'> {
  /** The recording proxy, on this host's loopback. */
  readonly recorder: Address;
  /** Where this host reaches each listening node, past the links. */
  readonly nodes: ReadonlyMap<NodeId, NodeAddress>;
  readonly warn: (line: string) => void;
}

/** The addresses on this host that belong to the run. */
export const ownAddressesOf = ({ recorder, nodes }: SandboxSpec): readonly Address[] => [
  recorder,
  ...nodes.values(),
  ...nodes.values().flatMap(({ others }) => Object.values(others)),
];
