/** What a test command may reach: the recorder, the nodes of its run, and `outside`. */
import { hostNamesOf, roleAt } from '../../core/model/roles.ts';
import { clientNodes } from '../../core/model/topology.ts';
import type { Address } from '../../core/seams/system.ts';
import { placeholderAddress } from '../network/egress/names.ts';
import {
  type Boundary,
  type EgressPolicy,
  egressPolicy,
  type EgressRoute,
} from '../network/egress/policy.ts';
import { ownAddressesOf, type SandboxSpec } from './spec.ts';

/** On loopback, `mockPorts` stay with the tests, although they are in `outside`. */
export function testPolicy(
  spec: SandboxSpec,
  boundary: Boundary,
  mockPorts: readonly number[],
): EgressPolicy {
  const own = ownAddressesOf(spec);
  const outside = spec.system.outside ?? [];
  const policy = egressPolicy([...own, ...outside], boundary, mockPorts);
  const dependencies = dependenciesOf(spec);
  const names = [...new Set([...policy.names, ...dependencies.map(({ name }) => name)])];
  const byName = dependencies.map(({ name, port, target }): EgressRoute => {
    return { address: placeholderAddress(names.indexOf(name)), port, target, isInRun: true };
  });
  const byAddress = policy.routes.map(({ address, target }): EgressRoute => {
    const isInRun = own.some(({ host, port }) => host === target.host && port === target.port);
    return { address, target, isInRun };
  });
  // The first route that matches wins, so a mock's alias takes precedence over `outside`.
  return { ...policy, names, routes: [...byName, ...byAddress] };
}

interface Dependency {
  /** The name and port by which the nodes know it. */
  readonly name: string;
  readonly port: number;
  readonly target: Address;
}

/** The service itself has no name here, because requests to it would bypass the recorder. */
function dependenciesOf(spec: SandboxSpec): readonly Dependency[] {
  const service = clientNodes(spec.topology);
  const dependencies: Dependency[] = [];
  for (const [node, onHost] of spec.nodes) {
    if (service.includes(node)) continue;
    const { client, others = {} } = roleAt(spec, node).ports!;
    const targets = new Map(Object.entries(onHost.others));
    for (const name of hostNamesOf(spec, node).map((host) => host.toLowerCase())) {
      dependencies.push({ name, port: client, target: onHost });
      for (const [label, port] of Object.entries(others))
        dependencies.push({ name, port, target: targets.get(label)! });
    }
  }
  return dependencies;
}
