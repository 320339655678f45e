/** The `nodes` that actions, `once` and `invariants` receive. */
import { nearestHint } from '../../../core/text/nearest.ts';
import type { NodeAddress, NodeAddresses } from '../../../core/seams/system.ts';

type ServiceNode = NodeAddress & { readonly url: string };

/**
 * A name that the system lacks throws, so no value is ever undefined. The usual names are listed
 * only because `noUncheckedIndexedAccess` would demand a `!` after each of them.
 */
export type ServiceNodes = Readonly<Record<string, ServiceNode> & Record<UsualName, ServiceNode>>;

type UsualName = 'api' | 'cache' | 'database' | 'db' | 'mariadb' | 'mysql' | 'postgres' | 'redis';

const made = new WeakMap<NodeAddresses, ServiceNodes>();

/** Gives every address a `url`. The names of roles with several nodes stay non-enumerable. */
export function serviceNodes(nodes: NodeAddresses): ServiceNodes {
  if (made.has(nodes)) return made.get(nodes)!;
  const names = Object.getOwnPropertyNames(nodes);
  const described = names.map((name) => {
    const address = nodes[name]!;
    const url = address.url ?? `http://${address.host}:${address.port}`;
    return [name, { ...Object.getOwnPropertyDescriptor(nodes, name), value: { ...address, url } }];
  });
  const all = Object.defineProperties({}, Object.fromEntries(described) as PropertyDescriptorMap);
  const checked = new Proxy(all as ServiceNodes, {
    get(target, name) {
      if (typeof name === 'symbol' || name in target || name === 'toJSON' || name === 'then')
        return Reflect.get(target, name) as unknown;
      throw new ReferenceError(`nodes.${name} is not known: ${nearestHint(name, names)}`);
    },
  });
  made.set(nodes, checked);
  return checked;
}
