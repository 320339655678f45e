/** Reads the sets of a namespace's firewall. */
import { environmentError } from '../../../core/errors.ts';
import { inNetwork } from './namespaces.ts';
import { firewallTable } from './rules.ts';

export interface SetElement {
  /** The concatenated addresses and numbers. */
  readonly key: readonly (string | number)[];
}

/** An element as `nft --json` prints it; see libnftables-json(5). */
interface ListedElement {
  readonly concat: SetElement['key'];
}

interface Listing {
  readonly nftables: readonly {
    readonly set?: { readonly name: string; readonly elem?: readonly ListedElement[] };
  }[];
}

/** Lists the table once, and returns the look-up of a set whose type is a concatenation. */
export async function readFirewallSets(
  pid: number,
  family: 'ip' | 'inet',
  table: string = firewallTable,
): Promise<(name: string) => readonly SetElement[]> {
  const command = ['nft', '--json', '--numeric', 'list', 'table', family, table];
  const { nftables } = JSON.parse(await inNetwork(pid, command)) as Listing;
  return (name) => {
    const listed = nftables.find(({ set }) => set?.name === name)?.set;
    if (listed === undefined) throw environmentError(`nft lists no set ${name}`);
    return (listed.elem ?? []).map(({ concat }) => ({ key: concat }));
  };
}
