/** The `nodes` that actions, `once` and `invariants` receive. */
import { nearestHint } from '../core/text/nearest.ts';
import type { Surroundings } from '../core/seams/surroundings.ts';
import type { NodeAddress, NodeAddresses } from '../core/seams/system.ts';
import { type MailMessage, messagesAt } from '../databases/mail-messages.ts';
import type { Sql } from './sql.ts';

type ServiceNode = NodeAddress & {
  readonly url: string;
  readonly sql: Sql;
  /** What a mail sink has received, oldest first. */
  readonly messages: () => Promise<MailMessage[]>;
};

/**
 * A name that the system lacks throws, so no value is ever undefined. The usual names are listed
 * only because `noUncheckedIndexedAccess` would demand a `!` after each of them.
 */
export type ServiceNodes = Readonly<Record<string, ServiceNode> & Record<UsualName, ServiceNode>>;

type UsualName =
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
  const described = Object.getOwnPropertyNames(nodes).map((name) => {
    const address = nodes[name]!;
    const url = address.url ?? `http://${address.host}:${address.port}`;
    return [name, { ...Object.getOwnPropertyDescriptor(nodes, name), value: { ...address, url } }];
  });
  return Object.defineProperties({}, Object.fromEntries(described) as PropertyDescriptorMap);
}

export function serviceNodes(
  nodes: NodeAddresses,
  sqlAt: (name: string) => Sql,
  surroundings: Surroundings,
): ServiceNodes {
  const all = withUrls(nodes);
  const names = Object.getOwnPropertyNames(all);
  // Not enumerable, because users spread an address into the options of a driver.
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
