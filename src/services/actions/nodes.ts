/**
 * Builds the `nodes` object that actions, `once` and `invariants` receive: each node's address,
 * with helpers to query its database or read its mail.
 */
import { nearestHint } from '../../core/text/nearest.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { NodeAddress, NodeAddresses } from '../../core/seams/system.ts';
import { type MailMessage, messagesAt } from '../databases/mail-messages.ts';
import type { Sql } from './sql.ts';

type ServiceNode = NodeAddress & {
  readonly url: string;
  readonly sql: Sql;
  /** What a mail sink has received, oldest first. */
  readonly messages: () => Promise<MailMessage[]>;
};

/**
 * Reading a name that the system lacks throws, so no value is ever undefined. The common names are
 * listed only because `noUncheckedIndexedAccess` would demand a `!` after each of them.
 */
export type ServiceNodes = Readonly<Record<string, ServiceNode> & Record<CommonName, ServiceNode>>;

type CommonName =
  | 'api'
  | 'cache'
  | 'database'
  | 'db'
  | 'mail'
  | 'maildev'
  | 'mailhog'
  | 'mailpit'
  | 'mariadb'
  | 'mysql'
  | 'postgres'
  | 'redis';

/** Gives every address a `url`. The names of roles with several nodes stay non-enumerable. */
export function withUrls(nodes: NodeAddresses): NodeAddresses {
  const descriptors = Object.getOwnPropertyNames(nodes).map((name) => {
    const address = nodes[name]!;
    const url = address.url ?? `http://${address.host}:${address.port}`;
    return [name, { ...Object.getOwnPropertyDescriptor(nodes, name), value: { ...address, url } }];
  });
  return Object.defineProperties({}, Object.fromEntries(descriptors) as PropertyDescriptorMap);
}

export function buildServiceNodes(
  nodes: NodeAddresses,
  sqlAt: (name: string) => Sql,
  surroundings: Surroundings,
): ServiceNodes {
  const all = withUrls(nodes);
  const names = Object.getOwnPropertyNames(all);
  // The helpers are not enumerable, because users spread an address into a driver's options.
  for (const name of names)
    Object.defineProperties(all[name], {
      sql: { value: sqlAt(name) },
      messages: { value: () => messagesAt(name, all[name]!, surroundings) },
    });
  return new Proxy(all as ServiceNodes, {
    get(target, name) {
      if (typeof name === 'symbol' || name in target || name === 'toJSON' || name === 'then')
        return Reflect.get(target, name) as unknown;
      throw new ReferenceError(`nodes.${name} is not known: ${nearestHint(name, names)}`);
    },
  });
}
