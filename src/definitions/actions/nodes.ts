/** The `nodes` that actions, `once` and `invariants` receive. */
import type { NodeAddresses } from '../../core/seams/system.ts';
import type { ServiceContext } from './define-actions.ts';

const made = new WeakMap<NodeAddresses, ServiceContext['nodes']>();

/** Gives every address a `url`. The names of roles with several nodes stay non-enumerable. */
export function withUrls(nodes: NodeAddresses): ServiceContext['nodes'] {
  if (made.has(nodes)) return made.get(nodes)!;
  const described = Object.entries(Object.getOwnPropertyDescriptors(nodes)).map(
    ([name, { enumerable = false }]) => {
      const address = nodes[name]!;
      const url = address.url ?? `http://${address.host}:${address.port}`;
      return [name, { value: { ...address, url }, enumerable }] as const;
    },
  );
  const all = Object.defineProperties({}, Object.fromEntries(described));
  made.set(nodes, all);
  return all;
}
