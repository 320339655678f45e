/** Refuses a system whose nodes expect addresses that this run cannot give them. */
import { BlockList } from 'node:net';
import { environmentError, usageError } from '../../../core/errors.ts';
import { fixedAddressOf, localhostPortsOf } from '../../../core/model/node-addresses.ts';
import { type Deployment, roleAt } from '../../../core/model/roles.ts';
import type { RuntimeName } from '../../../core/seams/role.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import type { Launched } from '../../launch-spec.ts';
import { requirements } from '../namespaces/available.ts';
import { launchText } from './launch-text.ts';

/** No host can have these, or dsp uses them: for probes, separate networks and outside names. */
const reservedSubnets = [
  '0.0.0.0/8',
  '127.0.0.0/8',
  '192.0.0.8/32',
  '198.18.0.0/15',
  '224.0.0.0/3',
];

export function refuseReservedAddresses(deployment: Deployment): void {
  for (const node of deployment.topology.nodes) {
    const address = fixedAddressOf(deployment, node);
    const reserved = address && reservedSubnets.find((subnet) => isInSubnet(address, subnet));
    if (reserved)
      throw usageError(
        `${node} cannot have the address ${address}: ${reserved} is reserved`,
        'choose a private address, such as one in 172.16.0.0/12',
      );
  }
}

export function isInSubnet(address: string, subnet: string): boolean {
  const [base, bits] = subnet.split('/');
  const list = new BlockList();
  list.addSubnet(base!, Number(bits));
  return list.check(address);
}

/**
 * For a run whose nodes have no firewall that could translate addresses. Many Compose files fix
 * addresses and then use only names, so an address that no command or variable has is a warning.
 */
export function refuseWithoutViews(
  spec: Launched & Pick<ClusterSpec, 'warn'>,
  runtime: RuntimeName,
): void {
  const { nodes } = spec.topology;
  const remedy =
    runtime === 'docker'
      ? 'run without --network host'
      : `use --runtime docker, or --network own, which needs ${requirements}`;
  const fixed = nodes.filter((node) => fixedAddressOf(spec, node) !== undefined);
  const texts = fixed.length > 0 ? nodes.map((node) => launchText(spec, node, runtime)) : [];
  const mentioned = new Set(texts.join(' ').match(/\d+(\.\d+){3}/g));
  for (const node of fixed) {
    const address = fixedAddressOf(spec, node)!;
    const problem = `${node} cannot have its address ${address} in a network that is not isolated`;
    if (mentioned.has(address) || roleAt(spec, node).service === undefined)
      throw environmentError(problem, remedy);
    spec.warn?.(`${problem}; if the nodes use that address, ${remedy}`);
  }
  for (const node of nodes) {
    const ports = localhostPortsOf(spec, node);
    const text = ports.length > 0 ? launchText(spec, node, runtime) : '';
    const dialled = new Set(text.match(/(?<=(localhost|127\.0\.0\.1|\[::1\]):)\d+/g));
    const peer = ports.find(({ port }) => dialled.has(String(port)));
    if (peer !== undefined)
      throw environmentError(
        `${node} expects ${peer.node} at localhost:${peer.port}, which cannot lead through a link in a network that is not isolated`,
        remedy,
      );
  }
}
