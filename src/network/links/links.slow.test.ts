import { createServer } from 'node:net';
import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import { clientsHost, type Link, linkName, nodeIds } from '../../core/model/ids.ts';
import type { LinkFault } from '../../core/seams/runtime.ts';
import { formatAddress } from './addresses.ts';
import { openLinks } from './links.ts';
import { answerMs, anyPort, type LinkedNodes, useLinks, wayTo } from './links.fixture.ts';
import { greeting, probe, startNode } from './node.fixture.ts';
import { connectTo } from './peers.fixture.ts';
import { proberFor } from './probe.ts';
import { servers, useServer } from './servers.fixture.ts';

const [n1, n2, n3] = nodeIds(3) as [Link['to'], Link['to'], Link['to']];
const forth: Link = { from: n1, to: n2 };
const back: Link = { from: n2, to: n1 };
const aside: Link = { from: n1, to: n3 };
const fromClients: Link = { from: clientsHost, to: n2 };

const silenceMs = 600;

const blackhole: LinkFault = { kind: 'blackhole' };
const disconnect: LinkFault = { kind: 'disconnect' };

describe.each(servers)('links through the $name server', (server) => {
  const api = useServer(server);
  let { nodes, links, toxiproxy, seen, shownToxics } = {} as LinkedNodes;
  useLinks(api, (opened) => ({ nodes, links, toxiproxy, seen, shownToxics } = opened));

  test('every link is a proxy of its own, and leads to its node', async () => {
    expect(links.all).toHaveLength(9);
    expect(new Set(links.all.map((link) => formatAddress(links.address(link)))).size).toBe(9);
    const shown = await toxiproxy.proxies();
    for (const link of links.all) {
      const { listen, upstream, enabled } = shown.get(linkName(link))!;
      expect(listen).toBe(formatAddress(links.address(link)));
      expect(upstream).toBe(formatAddress(nodes.get(link.to)!.address));
      expect(enabled).toBe(true);
    }
  });

  test('a healthy link is open both ways, and a probe reports the round-trip time', async () => {
    const probed = await links.probe(forth, answerMs);
    expect(probed).toMatchObject({ link: forth, forward: 'open', backward: 'open' });
    expect(probed.roundTripMs).toBeGreaterThan(0);
  });

  test('a link whose node is dead refuses', async () => {
    await nodes.get(n2)![Symbol.asyncDispose]();
    expect(await seen(forth)).toBe('refused/refused');
  });

  test('a link that is not there is an error that names it', async () => {
    const nowhere: Link = { from: clientsHost, to: 'n9' as Link['to'] };
    await expect(links.probe(nowhere, 1)).rejects.toThrow('unknown link clients→n9');
    await expect(links.install(nowhere, blackhole)).rejects.toThrow('clients→n9');
  });

  describe('cut in the forward direction', () => {
    test('probes get through backward but not forward', async () => {
      await links.install(forth, blackhole);
      expect(await seen(forth, silenceMs)).toBe('silent/open');
      expect(await seen(back, silenceMs)).toBe('silent/silent');
      expect(await seen(aside)).toBe('open/open');
    });

    test('drops forward data on connections opened by either side, and delivers backward data', async () => {
      const opened = await connectTo(links.address(forth));
      const openedBack = await connectTo(links.address(back));
      await opened.receive(greeting.length);
      await openedBack.receive(greeting.length);
      await links.install(forth, blackhole);
      // On the connection from n2, n1's response travels forward.
      openedBack.send('question\n');
      opened.send('swallowed\n');
      await links.heal(forth);
      await opened.ended;
      await openedBack.ended;
      expect(opened.received().toString()).toBe(greeting);
      expect(openedBack.received().toString()).toBe(greeting);
    });

    test('it is cut on two lanes, by toxics that are named after it', async () => {
      await links.install(forth, blackhole);
      const toxic = {
        name: 'n1→n2:blackhole',
        type: 'timeout',
        toxicity: 1,
        attributes: { timeout: 0 },
      };
      expect(await shownToxics(forth)).toEqual([{ ...toxic, stream: 'upstream' }]);
      expect(await shownToxics(back)).toEqual([{ ...toxic, stream: 'downstream' }]);
    });

    test('healed, it is open for new connections', async () => {
      await links.install(forth, blackhole);
      await links.heal(forth);
      expect(await seen(forth)).toBe('open/open');
      expect(await seen(back)).toBe('open/open');
    });
  });

  describe('cut both ways, each way is healed alone', () => {
    test.each([
      [forth, back],
      [back, forth],
    ])('%j first', async (first, second) => {
      await links.install(forth, blackhole);
      await links.install(back, blackhole);
      expect(await seen(forth, silenceMs)).toBe('silent/silent');
      expect(await seen(back, silenceMs)).toBe('silent/silent');
      await links.heal(first);
      expect(await seen(second, silenceMs)).toBe('silent/open');
      await links.heal(second);
      expect(await seen(forth)).toBe('open/open');
      expect(await seen(back)).toBe('open/open');
    });
  });

  test('data from clients can be dropped, though no node connects to them', async () => {
    await links.install(fromClients, blackhole);
    expect(await seen(fromClients, silenceMs)).toBe('silent/open');
    await links.heal(fromClients);
    expect(await seen(fromClients)).toBe('open/open');
  });

  describe('disconnected', () => {
    test('its connections are closed and new ones refused; the way back is open', async () => {
      const opened = await connectTo(links.address(forth));
      await links.install(forth, disconnect);
      expect(await opened.ended).toBe('closed');
      expect(await seen(forth)).toBe('refused/refused');
      expect(await seen(back)).toBe('open/open');
    });

    test('healed, it has the same address, and a cut of the reverse link remains', async () => {
      const address = links.address(forth);
      await links.install(back, blackhole);
      await links.install(forth, disconnect);
      await links.heal(forth);
      expect(links.address(forth)).toEqual(address);
      expect((await toxiproxy.proxy(linkName(forth))).listen).toBe(formatAddress(address));
      expect(await seen(forth, silenceMs)).toBe('silent/silent');
      expect(await seen(back, silenceMs)).toBe('silent/open');
    });

    test('healing waits for its port, if another process has taken it', async () => {
      await links.install(forth, disconnect);
      const squatter = createServer().listen(links.address(forth));
      await once(squatter, 'listening');
      const healed = links.heal(forth);
      await toxiproxy.proxies();
      squatter.close();
      await healed;
      expect(await seen(forth)).toBe('open/open');
    });
  });

  describe('healing', () => {
    test('a healthy link changes nothing, however often', async () => {
      const opened = await connectTo(links.address(forth));
      await links.heal(forth);
      await links.heal(forth);
      await links.healAll();
      const all = `${greeting}still there\n`;
      opened.send('still there\n');
      expect((await opened.receive(all.length)).toString()).toBe(all);
    });

    test('undoes a fault that was installed half-way', async () => {
      const half = {
        name: 'n1→n2:blackhole',
        type: 'timeout',
        attributes: { timeout: 0 },
      } as const;
      await toxiproxy.addToxic('n2→n1', { ...half, stream: 'downstream', toxicity: 1 });
      expect(await seen(back, silenceMs)).toBe('silent/silent');
      await links.heal(forth);
      expect(await seen(back)).toBe('open/open');
    });

    test('undoes a fault of which half is gone', async () => {
      await links.install(forth, blackhole);
      await toxiproxy.removeToxic('n1→n2', 'n1→n2:blackhole');
      await links.heal(forth);
      expect(await seen(forth)).toBe('open/open');
      expect(await shownToxics(back)).toEqual([]);
    });

    test('an install that fails is an error, and what it left is undone', async () => {
      const { upstream } = await toxiproxy.proxy('n2→n1');
      await toxiproxy.removeProxy('n2→n1');
      await expect(links.install(forth, blackhole)).rejects.toThrow('proxy not found');
      const { listen } = { listen: formatAddress(links.address(back)) };
      await toxiproxy.populate([{ name: 'n2→n1', listen, upstream, enabled: true }]);
      await links.heal(forth);
      expect(await seen(forth)).toBe('open/open');
    });

    test('all at once undoes every fault of every link', async () => {
      const faults: LinkFault[] = [blackhole, disconnect, { kind: 'reset', afterMs: 0 }];
      await Promise.all(links.all.map((link, i) => links.install(link, faults[i % 3]!)));
      await links.healAll();
      expect(await Promise.all(links.all.map((link) => seen(link)))).toEqual(
        links.all.map(() => 'open/open'),
      );
      const shown = await toxiproxy.proxies();
      expect(Array.from(shown.values(), ({ toxics }) => toxics.length)).toEqual(Array(9).fill(0));
    });

    test('all at once heals the other links, and reports those that failed', async () => {
      await links.install(back, blackhole);
      await links.install(aside, blackhole);
      await toxiproxy.removeProxy('clients→n1');
      await expect(links.healAll()).rejects.toThrow(/1 of 9 links were not healed: .*clients→n1/);
      expect(await seen(back)).toBe('open/open');
      expect(await seen(aside)).toBe('open/open');
    });
  });

  test('a link to a node with two ports is two proxies, and a fault of it acts on both', async () => {
    await using second = await startNode();
    const link: Link = { from: 'n8' as Link['to'], to: 'n9' as Link['to'] };
    const back: Link = { from: link.to, to: 'n8' as Link['to'] };
    await using more = await openLinks({
      server: api.running,
      links: [link, back],
      proxyAddresses: () => [nodes.get(n1)!.address, second.address].map(wayTo),
      prober: proberFor(() => probe),
    });
    const port = `n8→n9:${second.address.port}`;
    const faulty = async () => {
      const shown = await toxiproxy.proxies();
      return [...shown.values()]
        .filter(({ enabled, toxics }) => !enabled || toxics.length > 0)
        .map(
          ({ name, toxics }) =>
            `${name} ${toxics.map(({ stream }) => stream).join() || 'disabled'}`,
        )
        .toSorted();
    };
    await more.install(link, disconnect);
    expect(await faulty()).toEqual(['n8→n9 disabled', `${port} disabled`]);
    await more.install(link, blackhole);
    expect(await faulty()).toEqual([
      'n8→n9 upstream',
      `${port} upstream`,
      'n9→n8 downstream',
      `n9→n8:${second.address.port} downstream`,
    ]);
    await more.healAll();
    expect(await faulty()).toEqual([]);
  });

  test('a link whose port is taken is an error of the environment', async () => {
    const taken = nodes.get(n1)!.address;
    const opening = openLinks({
      server: api.running,
      links: [{ from: clientsHost, to: n3 }],
      proxyAddresses: () => [{ listen: taken, upstream: taken }],
      prober: proberFor(() => probe),
    });
    await expect(opening).rejects.toMatchObject({
      code: 'environment',
      message: `the links cannot be opened: listen tcp ${formatAddress(taken)}: bind: address already in use`,
    });
  });

  test('a node that sends no greeting is probed by its response alone', async () => {
    await using silent = await startNode(false);
    const link: Link = { from: clientsHost, to: 'n7' as Link['to'] };
    await using more = await openLinks({
      server: api.running,
      links: [link],
      proxyAddresses: () => [{ listen: anyPort, upstream: silent.address }],
      prober: proberFor(() => ({ ...probe, greets: false })),
    });
    const { forward, backward } = await more.probe(link, answerMs);
    expect([forward, backward]).toEqual(['open', 'open']);
    await more.install(link, blackhole);
    const cut = await more.probe(link, silenceMs);
    expect([cut.forward, cut.backward]).toEqual(['silent', 'silent']);
  });
});
