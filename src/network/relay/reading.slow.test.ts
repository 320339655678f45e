import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { LinkFault } from '../../core/seams/runtime.ts';
import { freeAddresses } from '../../runtimes/network/loopback.ts';
import { startRelay } from '../../runtimes/network/start-relay.ts';
import { answerMs } from '../links/links.fixture.ts';
import { openLinks } from '../links/links.ts';
import { probe } from '../links/node.fixture.ts';
import { proberFor } from '../links/probe.ts';
import { servers, useServer } from '../links/servers.fixture.ts';
import { link, resp } from '../../wire/taps/tap.fixture.ts';
import { createRelay } from './relay.ts';
import type { RelayOptions } from './relayed.ts';

/** Resolves with what has arrived, and with how the connection has ended. */
function received(socket: Socket): Promise<{ bytes: Buffer; end: string }> {
  const chunks: Buffer[] = [];
  socket.on('data', (bytes: Buffer) => chunks.push(bytes));
  return once(socket, 'end')
    .then(
      () => 'end',
      (error: NodeJS.ErrnoException) => error.code!,
    )
    .then((end) => ({ bytes: Buffer.concat(chunks), end }));
}

describe.each(servers)('a relay that reads, in front of the $name server', (server) => {
  const api = useServer(server);
  let resources: AsyncDisposableStack;
  beforeEach(() => void (resources = new AsyncDisposableStack()));
  afterEach(() => resources.disposeAsync());
  const own = (socket: Socket) =>
    resources.adopt(
      socket.on('error', () => {}),
      () => void socket.destroy(),
    );

  /** Both ends of a connection on a new link. */
  async function connected(relay: Partial<RelayOptions> | false = {}) {
    const node = resources.use(createServer().listen(0, '127.0.0.1'));
    await once(node, 'listening');
    const upstream = { host: '127.0.0.1', port: (node.address() as AddressInfo).port };
    const listen = (await freeAddresses(1))[0]!;
    const usual = {
      api: resources.use(createRelay()),
      scripts: () => probe,
      seed: 's',
      reads: true,
    };
    const opened = await openLinks({
      server: api.running,
      links: [link],
      proxyAddresses: () => [{ listen, upstream }],
      prober: proberFor(() => probe),
      ...(relay && { relay: { ...usual, ...relay } }),
    });
    const links = resources.use(opened);
    const sender = own(connect(listen));
    const receiver = own(((await once(node, 'connection')) as [Socket])[0]);
    const ask = async (bytes: Buffer): Promise<void> => {
      sender.write(bytes);
      await once(receiver, 'data');
      receiver.write('+OK\r\n');
      await once(sender, 'data');
    };
    return { links, wire: links.wire!, sender, receiver, ask };
  }

  test('records only while it is asked to, and at the end what is open', async () => {
    const { wire, sender, receiver, ask } = await connected();
    await ask(resp('GET before'));
    await wire.record(true);
    await ask(resp('GET a'));
    sender.write(resp('GET b'));
    await once(receiver, 'data');
    await wire.record(false);
    const { exchanges } = structuredClone(await wire.take());
    await ask(resp('GET after'));
    expect((await wire.take()).exchanges).toEqual([]);
    expect(exchanges.map(({ text, result }) => `${text}: ${result}`)).toEqual([
      'GET a: OK',
      'GET b: undefined',
    ]);
  });

  test('a fault that begins later finds the earlier commands read', async () => {
    const { links, wire, sender, receiver, ask } = await connected();
    await wire.record(true);
    await ask(resp('MULTI'));
    await links.replies!.lose([link], { share: 1, mode: 'hang' });
    sender.write(resp('EXEC'));
    await once(receiver, 'data');
    receiver.write('*0\r\n');
    await vi.waitUntil(async () => (await links.replies!.lostCount()) === 1, answerMs);
    const { exchanges } = await wire.take();
    expect(exchanges.map(({ text, isReplyLost }) => [text, isReplyLost])).toEqual([
      ['MULTI', undefined],
      ['EXEC', true],
    ]);
  });

  test('keeps the order of held commands and of the end behind them', async () => {
    const { wire, sender, receiver } = await connected();
    await wire.record(true);
    await wire.hold(1, 5);
    const commands = Array.from({ length: 200 }, (_, i) => `SET k${i} ${'x'.repeat(50_000)}`);
    const sent = resp(commands.join(', '));
    sender.end(sent);
    const [{ bytes }] = await Promise.all([received(receiver), received(sender)]);
    expect(bytes.equals(sent)).toBe(true);
    const { exchanges } = await wire.take();
    expect(exchanges).toHaveLength(200);
    expect(exchanges[0]!.heldNs).toBeGreaterThan(0);
  });

  test.each([
    ['TLS', Buffer.from('\x16\x03\x01\0\x05hello')],
    ['an unknown protocol', Buffer.from('AMQP\0\0\x09\x01')],
    ['bytes that were not understood', Buffer.from('*1\r\n$x\r\n')],
  ])('passes %s unchanged, and reports it for an older connection too', async (reason, first) => {
    const { wire, sender, receiver, ask } = await connected();
    await ask(first);
    await wire.record(true);
    const sent = Buffer.alloc(2 ** 23, Buffer.from(Array.from({ length: 251 }, (_, i) => i)));
    const echoed = received(sender);
    const expected = sender.bytesRead + sent.length;
    receiver.pipe(receiver);
    sender.write(sent);
    await vi.waitUntil(() => sender.bytesRead === expected, { timeout: 10 * answerMs });
    sender.end();
    expect((await echoed).bytes.equals(sent)).toBe(true);
    expect(await wire.take()).toMatchObject({ exchanges: [], unread: [{ ...link, reason }] });
  });

  type Ends = Awaited<ReturnType<typeof connected>>;
  const sendsUnder =
    (fault: LinkFault) =>
    async ({ links, sender }: Ends) => {
      await links.install(link, fault);
      sender.write(resp('GET b'));
    };

  test.each<[string, 'sender' | 'receiver', (ends: Ends) => unknown]>([
    ['a close', 'sender', ({ receiver }) => receiver.end('-ERR bye\r\n')],
    ['a reset', 'sender', ({ receiver }) => receiver.resetAndDestroy()],
    ['a reset', 'receiver', ({ sender }) => sender.resetAndDestroy()],
    ['a half-close', 'receiver', ({ sender }) => sender.end(resp('INCR b'))],
    ['a half-close', 'sender', ({ sender }) => sender.end(resp('INCR b'))],
    ['a disconnect', 'sender', ({ links }) => links.install(link, { kind: 'disconnect' })],
    ['a link that resets', 'sender', sendsUnder({ kind: 'reset', afterMs: 0 })],
    ['a link that breaks', 'receiver', sendsUnder({ kind: 'break', afterBytes: 5 })],
  ])('shows %s to the %s as the proxy alone does', async (_, observer, act) => {
    const observe = async (ends: Ends) => {
      await ends.ask(resp('GET a'));
      await ends.links.wire?.hold(1, 5);
      const [seen] = await Promise.all([received(ends[observer]), act(ends)]);
      await resources.disposeAsync();
      resources = new AsyncDisposableStack();
      return seen;
    };
    expect(await observe(await connected())).toEqual(await observe(await connected(false)));
  });

  test('is left out if it cannot start, unless a fault needs it', async () => {
    const missing = { api: resources.use(startRelay(['no-such-program'], () => {})).api };
    const errors: unknown[] = [];
    const { links, ask } = await connected({
      ...missing,
      onFailure: (error) => void errors.push(error),
    });
    await ask(resp('GET a'));
    expect([links.wire, errors.length]).toEqual([undefined, 1]);
    await expect(connected(missing)).rejects.toThrow('the relay on the links has ended');
  });
});
