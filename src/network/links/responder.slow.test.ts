import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type Link, nodeIds } from '../../core/model/ids.ts';
import { answerMs, anyPort, wayTo } from './links.fixture.ts';
import { besideProxies, type OpenLinks, openLinks } from './links.ts';
import { proberFor } from './probe.ts';
import { responderScript, startResponder } from './responder.ts';
import { servers, useServer } from './servers.fixture.ts';

const [n1, n2] = nodeIds(2) as [Link['to'], Link['to']];
const forth: Link = { from: n1, to: n2 };
const back: Link = { from: n2, to: n1 };

describe.each(servers)('probes of a silent node through the $name server', (server) => {
  const api = useServer(server);
  let resources: AsyncDisposableStack;
  let links: OpenLinks;
  let connections: number;

  beforeEach(async () => {
    resources = new AsyncDisposableStack();
    connections = 0;
    const node = resources.use(createServer(() => (connections += 1)));
    await once(node.listen(anyPort), 'listening');
    const { port } = node.address() as AddressInfo;
    const proxyAddresses = () => [wayTo({ ...anyPort, port })];
    const responder = resources.use(await startResponder(anyPort));
    links = resources.use(
      await openLinks({
        server: api.running,
        links: [forth, back],
        proxyAddresses,
        prober: proberFor(() => responderScript),
        probeProxy: besideProxies({ proxyAddresses }, responder.address),
        countsRefusals: true,
      }),
    );
  });
  afterEach(() => resources.disposeAsync());

  describe.each(['blackhole', 'disconnect'] as const)('and a %s', (kind) => {
    test('get through if Toxiproxy has lost the cut', async () => {
      await links.install(forth, { kind });
      const { apiUrl } = api.running;
      const proxies = (await (await fetch(`${apiUrl}/proxies`)).json()) as object;
      for (const name of Object.keys(proxies).filter((each) => each.endsWith(':refusing')))
        await fetch(`${apiUrl}/proxies/${name}`, { method: 'DELETE' });
      await fetch(`${apiUrl}/reset`, { method: 'POST' });
      expect((await links.probe(forth, answerMs)).forward).toBe('open');
    });

    test('fail until it heals, and are no traffic', async () => {
      await links.install(forth, { kind });
      expect((await links.probe(forth, 300)).forward).not.toBe('open');
      await links.healAll();
      expect((await links.probe(forth, answerMs)).forward).toBe('open');
      expect(await links.wasUsed(forth, kind)).toBe(false);
      expect(connections).toBe(0);
    });
  });

  test('take as long as the delays of both directions', async () => {
    for (const link of [forth, back])
      await links.install(link, { kind: 'delay', latencyMs: 50, jitterMs: 0 });
    expect((await links.probe(forth, answerMs)).roundTripMs).toBeGreaterThanOrEqual(98);
  });
});
