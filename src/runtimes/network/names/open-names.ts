/** Prepares the faults of names and addresses that a run needs, or says why it cannot have them. */
import { environmentError } from '../../../core/errors.ts';
import { scratchFolder } from '../../../core/host/scratch-folder.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { fixedAddressOf, nodesOnOneHost } from '../../../core/model/node-addresses.ts';
import type { RuntimeName } from '../../../core/seams/role.ts';
import type { ClusterSpec, Unavailable } from '../../../core/seams/runtime.ts';
import { hasNameFaults } from '../../capabilities.ts';
import { launchSpec, trialPlacement } from '../../launch-spec.ts';
import type { Network } from '../namespaces/network.ts';
import { isRootless } from '../namespaces/privileges.ts';
import { ClusterNames } from './cluster-names.ts';
import { AddressMoves } from './moves.ts';

export interface NameFaults {
  readonly names?: ClusterNames;
  readonly unavailable: Unavailable;
}

/** An address for documentation (RFC 5737), which shows where a definition uses `ipAddresses`. */
const markerAddress = '192.0.2.199';

/** `network` is undefined if the nodes share one. Throws if the user has named such a fault. */
export async function openNames(
  spec: ClusterSpec,
  runtime: RuntimeName,
  network: Network | undefined,
): Promise<NameFaults> {
  if (!hasNameFaults(spec)) return { unavailable: {} };
  const without = (why: string): NameFaults => ({
    unavailable: unlessRequired(spec, { 'names.withdraw': why, 'names.move': why }),
  });
  if (network === undefined) return without('each node needs a separate network (--network own)');
  // A sweep has no step for them, so its nodes keep their hosts files.
  if (spec.topology.nodes.length < 3 && spec.requiredFaults?.some(hasNameFaults) === false)
    return without('it needs three nodes');
  const moves = new AddressMoves(network.addresses, network.namespaces);
  const why = whyAddressesAreFixed(spec, runtime) ?? (await moves.whyUnsupported());
  const unavailable = unlessRequired(spec, why === undefined ? {} : { 'names.move': why });
  const names = new ClusterNames(spec, network, moves);
  await names.restore();
  return { names, unavailable };
}

function whyAddressesAreFixed(spec: ClusterSpec, runtime: RuntimeName): string | undefined {
  const { nodes } = spec.topology;
  const fixed = nodes.find((node) => fixedAddressOf(spec, node) !== undefined);
  if (fixed !== undefined) return `${fixed} has a fixed address`;
  if (nodesOnOneHost(spec).length > 0) return 'the nodes share localhost';
  const configured = nodes.find((node) => isGivenAddresses(spec, runtime, node));
  if (configured !== undefined) return `${configured} is configured with ipAddresses`;
  // The gateway through which clients then connect cannot follow a node.
  return isRootless ? 'changing the address of a node needs root' : undefined;
}

function isGivenAddresses(spec: ClusterSpec, runtime: RuntimeName, node: NodeId): boolean {
  using scratch = scratchFolder();
  const placement = trialPlacement(spec, node, runtime, scratch.path);
  const ipAddressOf = (to: NodeId): string => (to === node ? placement.listenHost : markerAddress);
  const launched = launchSpec(spec, node, { ...placement, ipAddressOf });
  return JSON.stringify(launched).includes(markerAddress);
}

function unlessRequired({ requiredFaults = [] }: ClusterSpec, lacking: Unavailable): Unavailable {
  for (const { family, needs } of requiredFaults) {
    const why = needs.map((need) => lacking[need]).find((each) => each !== undefined);
    if (why !== undefined)
      throw environmentError(`--nemesis ${family}: ${why}`, `leave out ${family}`);
  }
  return lacking;
}
