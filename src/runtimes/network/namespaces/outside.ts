/**
 * What nodes have tried to reach outside their network: other hosts, and ports of their own
 * loopback address that are closed there, but perhaps open on this host.
 */
import { environmentError } from '../../../core/errors.ts';
import { inNetwork, type Namespaces } from './namespaces.ts';
import { table } from './rules.ts';

/** Each once: `192.0.2.7:5432`, `localhost:6379`. */
export async function outsideAttempts({ hub, nodes }: Namespaces): Promise<readonly string[]> {
  const others = (await elementsOf(hub, 'ip', 'outside')) as readonly Concatenation[];
  const refused = await Promise.all(
    Array.from(nodes.values(), (pid) => elementsOf(pid, 'inet', 'refused')),
  );
  const targets = [
    ...others.map(({ concat: [, to, port] }) => `${to}:${port}`),
    ...refused.flat().map((port) => `localhost:${String(port)}`),
  ];
  return [...new Set(targets)];
}

interface Concatenation {
  readonly concat: readonly [from: string, to: string, port: number];
}

/** The elements of a set of addresses or ports, as `nft --json` prints them. */
export async function elementsOf(
  pid: number,
  family: 'ip' | 'inet',
  set: string,
): Promise<readonly unknown[]> {
  const command = ['nft', '--json', '--numeric', 'list', 'set', family, table, set];
  const { nftables } = JSON.parse(await inNetwork(pid, command)) as {
    readonly nftables: readonly { readonly set?: { readonly elem?: readonly unknown[] } }[];
  };
  const listed = nftables.find(({ set: found }) => found !== undefined)?.set;
  if (listed === undefined) throw environmentError(`nft lists no set ${set}`);
  return listed.elem ?? [];
}
