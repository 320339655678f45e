/** Reads a set of a namespace's firewall. */
import { environmentError } from '../../../core/errors.ts';
import { inNetwork } from './namespaces.ts';
import { firewallTable } from './rules.ts';

/** The elements of a set of addresses or ports, as `nft --json` prints them. */
export async function readFirewallSet(
  pid: number,
  family: 'ip' | 'inet',
  set: string,
): Promise<readonly unknown[]> {
  const command = ['nft', '--json', '--numeric', 'list', 'set', family, firewallTable, set];
  const { nftables } = JSON.parse(await inNetwork(pid, command)) as {
    readonly nftables: readonly { readonly set?: { readonly elem?: readonly unknown[] } }[];
  };
  const listed = nftables.find(({ set: found }) => found !== undefined)?.set;
  if (listed === undefined) throw environmentError(`nft lists no set ${set}`);
  return listed.elem ?? [];
}
