/** Three nodes and all links between them, new for each test. */
import { afterEach, beforeEach, expect } from 'vitest';
import { type Link, linkName, nodeIds } from '../../core/model/ids.ts';
import type { Address } from '../../core/seams/system.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { type LinksOptions, type OpenLinks, openLinks } from './links.ts';
import { type NodeLike, probe, startNode } from './node.fixture.ts';
import { proberFor } from './probe.ts';
import type { useServer } from './servers.fixture.ts';
import type { ProxyState } from './responses.ts';
import { type Toxiproxy, toxiproxyAt } from './toxiproxy.ts';

/** Enough for a live node on this machine; a silent link stays silent. */
export const answerMs = 10_000;

export const anyPort = { host: '127.0.0.1', port: 0 };
export const wayTo = (upstream: Address) => ({ listen: anyPort, upstream });

export interface LinkedNodes {
  readonly nodes: ReadonlyMap<string, NodeLike>;
  readonly links: OpenLinks;
  readonly toxiproxy: Toxiproxy;
  /** The result of a probe, `forward/backward`. */
  readonly seen: (link: Link, timeoutMs?: number) => Promise<string>;
  readonly shownToxics: (link: Link) => Promise<ProxyState['toxics']>;
}

/** Creates new links for each test, and checks that nothing of them is left in the server. */
export function useLinks(
  api: ReturnType<typeof useServer>,
  use: (opened: LinkedNodes) => void,
  options: Pick<LinksOptions, 'countsRefusals'> = {},
): void {
  let opened: LinkedNodes;
  beforeEach(async () => {
    const nodes = new Map(
      await Promise.all(nodeIds(3).map(async (id) => [id, await startNode()] as const)),
    );
    const links = await openLinks({
      server: api.running,
      links: topologyOf({ nodes: 3 }).links,
      proxyAddresses: ({ to }) => [wayTo(nodes.get(to)!.address)],
      prober: proberFor(() => probe),
      ...options,
    });
    const toxiproxy = toxiproxyAt(api.running.apiUrl);
    opened = {
      nodes,
      links,
      toxiproxy,
      async seen(link, timeoutMs = answerMs) {
        const { forward, backward } = await links.probe(link, timeoutMs);
        return `${forward}/${backward}`;
      },
      shownToxics: async (link) => (await toxiproxy.proxy(linkName(link))).toxics,
    };
    use(opened);
  });
  afterEach(async () => {
    const { links, nodes, toxiproxy } = opened;
    await links[Symbol.asyncDispose]();
    for (const node of nodes.values()) await node[Symbol.asyncDispose]();
    expect(await toxiproxy.proxies()).toEqual(new Map());
    toxiproxy[Symbol.dispose]();
  });
}
