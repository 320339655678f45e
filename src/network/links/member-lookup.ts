/** Resolves node names, for drivers that connect to the addresses that cluster members announce. */
import { lookup } from 'node:dns';
import type { LookupFunction } from 'node:net';
import type { NodeAddresses } from '../../core/seams/system.ts';

/**
 * A `lookup` for `net.connect` and drivers that accept one: a member's name (`n2`) resolves to the
 * host of the clients' link to it, and other names are looked up as usual. `nodes` is the argument
 * of `connect` and `setUp`. Ports are unchanged, so it works only if clients use the servers' own
 * ports: not in containers.
 */
export const memberLookup =
  (nodes: NodeAddresses): LookupFunction =>
  (name, options, callback) => {
    const host = Object.hasOwn(nodes, name) ? nodes[name]?.host : undefined;
    if (host === undefined) lookup(name, options, callback);
    else if (options.all === true) callback(null, [{ address: host, family: 4 }]);
    else callback(null, host, 4);
  };
