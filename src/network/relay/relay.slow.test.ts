import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { trueTimeNow } from '../../core/time.ts';
import { freeAddresses } from '../../runtimes/network/loopback.ts';
import { answerMs } from '../links/links.fixture.ts';
import { type OpenLinks, openLinks } from '../links/links.ts';
import { type NodeLike, probe, startNode } from '../links/node.fixture.ts';
import { proberFor } from '../links/probe.ts';
import { servers, useServer } from '../links/servers.fixture.ts';
import { createRelay } from './relay.ts';

const link = { from: nodeId(1), to: nodeId(2) };
const request = 'POST /charges HTTP/1.1\r\n\r\n';

describe.each(servers)('the relay in front of the $name server', (server) => {
  const api = useServer(server);
  let resources: AsyncDisposableStack;
  let links: OpenLinks;
  let node: NodeLike;

  beforeEach(async () => {
    resources = new AsyncDisposableStack();
    node = resources.use(await startNode());
    const [listen] = await freeAddresses(1);
    const opened = await openLinks({
      server: api.running,
      links: [link],
      proxyAddresses: () => [{ listen: listen!, upstream: node.address }],
      prober: proberFor(() => probe),
      relay: { api: resources.use(createRelay()), scripts: () => probe, seed: 's', reads: true },
    });
    links = resources.use(opened);
  });
  afterEach(() => resources.disposeAsync());

  /** A connection that has got its greeting. */
  async function greeted(): Promise<Socket> {
    const socket = resources.adopt(connect(links.address(link)), (own) => void own.destroy());
    await once(socket, 'data');
    return socket;
  }

  const replyOn = (socket: Socket): Promise<unknown> =>
    once(socket, 'data').then(String, (error: NodeJS.ErrnoException) => error.code);
  const ask = (socket: Socket): Promise<unknown> => (socket.write(request), replyOn(socket));

  test('passes on a close some time after the stalled write that it follows', async () => {
    const socket = await greeted();
    const stalls = links.stalls!;
    await stalls.stallWrite({ holder: link.from, links: [link], isRepeated: false });
    await vi.waitUntil(async () => (await stalls.isWriteStalled()) || void socket.write(request), {
      timeout: 10_000,
      interval: 200,
    });
    socket.resume().end();
    const resumedMs = performance.now();
    await stalls.resumeOwners();
    await once(socket, 'close');
    expect(performance.now() - resumedMs).toBeGreaterThan(450);
    expect(await stalls.wasWriteLost()).toBe(false);
  });

  test('resets an open connection in place of its reply, and records when', async () => {
    const socket = await greeted();
    expect(await ask(socket)).toBe(request);
    await links.replies!.lose([link], { mode: 'reset', share: 1 });
    const beforeNs = trueTimeNow();
    expect(await ask(socket)).toBe('ECONNRESET');
    const afterNs = trueTimeNow();
    const { listed } = await links.replies!.heal();
    expect(listed).toMatchObject([{ ...link, mode: 'reset' }]);
    expect(listed[0]!.atNs).toSatisfy((atNs: number) => beforeNs <= atNs && atNs <= afterNs);
    expect(await ask(await greeted())).toBe(request);
  });

  test('closes every second connection in order, if the fault says so', async () => {
    await links.replies!.lose([link], { mode: 'reset', alsoCloses: true, share: 1 });
    expect(await ask(await greeted())).toBe('ECONNRESET');
    const socket = await greeted();
    socket.write(request);
    expect(await socket.toArray()).toEqual([]);
    expect((await links.replies!.heal()).listed).toMatchObject([
      { mode: 'reset' },
      { mode: 'close' },
    ]);
  });

  test('lets a connection hang until healing, even if its receiver ends', async () => {
    await links.replies!.lose([link], { mode: 'hang', share: 1 });
    const socket = await greeted();
    const reply = ask(socket);
    await vi.waitUntil(() => links.replies!.lostCount(), { timeout: answerMs });
    await node[Symbol.asyncDispose]();
    expect(await links.probe(link, answerMs)).toMatchObject({ forward: 'refused' });
    expect(socket.readyState).toBe('open');
    await links.replies!.heal();
    expect(await reply).toBe('ECONNRESET');
  });

  test('makes one message late, and lets other connections and probes pass it', async () => {
    const one = await greeted();
    const other = await greeted();
    await links.connections!.delay([link], 60_000);
    expect(await links.probe(link, answerMs)).toMatchObject({ forward: 'open' });
    let isAnswered = false;
    void ask(one).then(() => (isAnswered = true));
    await vi.waitUntil(() => links.connections!.lateCount(), { timeout: answerMs });
    expect([await ask(other), isAnswered]).toEqual([request, false]);
    await links.connections!.delay([link], 50);
    expect(await ask(other)).toBe(request);
    expect(await links.connections!.stopDelaying()).toMatchObject({ count: 2 });
  });

  test('hides the end of a vanished host until the other end sends to it again', async () => {
    const socket = await greeted();
    await ask(socket);
    expect(await links.connections!.vanish(link.to, 'stay')).toBe(1);
    await node[Symbol.asyncDispose]();
    expect(await links.probe(link, 300)).toMatchObject({ forward: 'silent' });
    expect(await links.connections!.reappear()).toBe(1);
    expect(await links.probe(link, answerMs)).toMatchObject({ forward: 'refused' });
    expect(socket.readyState).toBe('open');
    expect(await ask(socket)).toBe('ECONNRESET');
  });

  test('keeps a silent connection open whatever it sends, and serves new ones', async () => {
    const socket = await greeted();
    await ask(socket);
    await links.connections!.vanish(link.to, 'silent');
    const reply = ask(socket);
    expect(await links.connections!.reappear()).toBe(1);
    socket.write(request);
    expect(
      await Promise.race([
        reply,
        greeted()
          .then(ask)
          .then(() => 'new'),
      ]),
    ).toBe('new');
    expect(await links.connections!.reappear()).toBe(1);
  });

  test('counts the messages of an unread link, but no probes', async () => {
    await links.connections!.activity();
    await links.probe(link, answerMs);
    expect(await links.connections!.activity()).toEqual([]);
    await ask(await greeted());
    expect(await links.connections!.activity()).toMatchObject([
      { ...link, requests: 1, writes: 1, waiting: 0 },
    ]);
  });

  test('loses nothing of a request that never arrived', async () => {
    const socket = await greeted();
    await links.replies!.lose([link], { mode: 'reset', share: 1 });
    await links.install(link, { kind: 'reset', afterMs: 0 });
    socket.on('error', () => {}).write(request);
    await new Promise((resolve) => socket.on('close', resolve));
    expect(await links.replies!.lostCount()).toBe(0);
  });

  test('spares probes of any size', async () => {
    await links.replies!.lose([link], { mode: 'reset', share: 1 });
    for (const bytes of [0, 200_000])
      expect(await links.probe(link, answerMs, bytes)).toMatchObject({ forward: 'open' });
    expect(await links.replies!.lostCount()).toBe(0);
  });

  test('refuses connections while the link is disconnected', async () => {
    await links.install(link, { kind: 'disconnect' });
    await expect(greeted()).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    await links.healAll();
    expect(await ask(await greeted())).toBe(request);
  });
});
