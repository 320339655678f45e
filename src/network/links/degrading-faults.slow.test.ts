import { setTimeout } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { clientsHost, type Link, nodeIds } from '../../core/model/ids.ts';
import type { LinkFault } from '../../core/seams/runtime.ts';
import { answerMs, type LinkedNodes, useLinks } from './links.fixture.ts';
import { greeting } from './node.fixture.ts';
import { connectTo } from './peers.fixture.ts';
import { servers, useServer } from './servers.fixture.ts';

const [n1, n2] = nodeIds(2) as [Link['to'], Link['to']];
const forth: Link = { from: n1, to: n2 };
const back: Link = { from: n2, to: n1 };
const fromClients: Link = { from: clientsHost, to: n2 };

const blackhole: LinkFault = { kind: 'blackhole' };
const disconnect: LinkFault = { kind: 'disconnect' };

describe.each(servers)('faults that do not cut a link, through the $name server', (server) => {
  const api = useServer(server);
  let { links, seen, shownToxics } = {} as LinkedNodes;
  useLinks(api, (opened) => ({ links, seen, shownToxics } = opened));

  test('delay: the response is late by the delay, whichever side sends the request', async () => {
    await links.install(forth, { kind: 'delay', latencyMs: 150, jitterMs: 0 });
    for (const link of [forth, back]) {
      const { roundTripMs } = await links.probe(link, answerMs);
      expect(roundTripMs).toBeGreaterThanOrEqual(148);
    }
  });

  test('delay: an open connection survives the start and the end of the fault', async () => {
    const opened = await connectTo(links.address(forth));
    await opened.receive(greeting.length);
    await links.install(forth, { kind: 'delay', latencyMs: 3_600_000, jitterMs: 0 });
    opened.send('late\n');
    await links.heal(forth);
    opened.send('later\n');
    const all = `${greeting}late\nlater\n`;
    expect((await opened.receive(all.length)).toString()).toBe(all);
  });

  test('delay: it can end while it holds many messages of a closed connection', async () => {
    const opened = await connectTo(links.address(forth));
    await opened.receive(greeting.length);
    await links.install(forth, { kind: 'delay', latencyMs: 3_600_000, jitterMs: 0 });
    for (let count = 0; count < 10; count++) {
      opened.send('held\n');
      await setTimeout(20);
    }
    await links.install(forth, disconnect);
    await links.heal(forth);
    expect(await shownToxics(forth)).toEqual([]);
    expect(await seen(forth)).toBe('open/open');
  });

  test('reset: data in the forward direction resets the connection', async () => {
    await links.install(forth, { kind: 'reset', afterMs: 0 });
    expect(await seen(forth)).toBe('reset/open');
  });

  test.each<[LinkFault, string, object]>([
    [{ kind: 'limit', kilobytesPerSec: 7 }, 'bandwidth', { rate: 7 }],
    [
      { kind: 'slice', bytesAverage: 9, bytesVariation: 2, delayUs: 10 },
      'slicer',
      { average_size: 9, size_variation: 2, delay: 10 },
    ],
  ])('%j is a toxic of type %s, and lets all through', async (fault, type, attributes) => {
    await links.install(forth, fault);
    expect(await shownToxics(forth)).toMatchObject([{ type, attributes, stream: 'upstream' }]);
    expect(await shownToxics(back)).toMatchObject([{ type, attributes, stream: 'downstream' }]);
    expect(await seen(forth)).toBe('open/open');
  });

  test('break: a connection ends once it has carried so many bytes, and a shorter one does not', async () => {
    await links.install(forth, { kind: 'break', afterBytes: 500 });
    expect(await seen(forth)).toBe('open/open');
    // The echo of the first 500 bytes may overtake the end, so a probe would not always see it.
    const opened = await connectTo(links.address(forth));
    await opened.receive(greeting.length);
    opened.send('x'.repeat(501));
    await opened.ended;
    opened.socket.destroy();
    expect(opened.received().length).toBeLessThanOrEqual(greeting.length + 500);
    await links.heal(forth);
    expect(await links.probe(forth, answerMs, 501)).toMatchObject({ forward: 'open' });
  });

  test('delay: responses to clients can be delayed too', async () => {
    await links.install(
      { from: n2, to: clientsHost },
      { kind: 'delay', latencyMs: 150, jitterMs: 0 },
    );
    expect(await shownToxics(fromClients)).toMatchObject([{ stream: 'downstream' }]);
    expect((await links.probe(fromClients, answerMs)).roundTripMs).toBeGreaterThanOrEqual(148);
    await links.healAll();
    expect(await shownToxics(fromClients)).toEqual([]);
  });

  test('several faults at once lose no data, and heal in any order', async () => {
    const faults: readonly LinkFault[] = [
      { kind: 'limit', kilobytesPerSec: 1 },
      { kind: 'delay', latencyMs: 100, jitterMs: 0 },
      { kind: 'break', afterBytes: 1_000_000 },
    ];
    const opened = await connectTo(links.address(forth));
    await opened.receive(greeting.length);
    const said: string[] = [];
    const say = () => opened.send((said[said.length] = `${said.length}`.repeat(3000) + '\n'));
    for (const fault of faults) {
      await links.install(forth, fault);
      say();
    }
    for (const { kind } of [faults[2]!, faults[0]!, faults[1]!]) {
      await links.heal(forth, [kind]);
      say();
    }
    const all = greeting + said.join('');
    expect((await opened.receive(all.length)).toString()).toBe(all);
  });

  test('a fault replaces one of the same kind, and coexists with other kinds', async () => {
    await links.install(forth, { kind: 'delay', latencyMs: 1, jitterMs: 0 });
    await links.install(forth, { kind: 'delay', latencyMs: 2, jitterMs: 1 });
    const delayed = { type: 'latency', attributes: { latency: 2, jitter: 1 } };
    expect(await shownToxics(forth)).toMatchObject([delayed]);
    await links.install(forth, blackhole);
    await links.install(forth, disconnect);
    expect(await shownToxics(forth)).toMatchObject([{ type: 'timeout' }, delayed]);
    await links.heal(forth, ['blackhole', 'disconnect']);
    expect(await shownToxics(forth)).toMatchObject([delayed]);
    expect(await seen(forth)).toBe('open/open');
  });
});
