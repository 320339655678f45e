import { once } from 'node:events';
import { connect } from 'node:net';
import { describe, expect, test, vi } from 'vitest';
import { type Link, type NodeId, nodeIds } from '../../core/model/ids.ts';
import { answerMs, type LinkedNodes, useLinks } from './links.fixture.ts';
import { servers, useServer } from './servers.fixture.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];
const forth: Link = { from: n1, to: n2 };
const back: Link = { from: n2, to: n1 };

describe.each(servers)('the traffic through the $name server', (server) => {
  let { links, seen } = {} as LinkedNodes;
  useLinks(useServer(server), (opened) => ({ links, seen } = opened), { countsRefusals: true });

  const wasUsed = (link: Link) => links.wasUsed(link, 'disconnect');
  const untilUsed = (link: Link) =>
    vi.waitFor(async () => expect(await wasUsed(link)).toBe(true), answerMs);
  const dial = (link: Link) => connect(links.address(link)).resume();

  test('includes a connection that stays open, and no probe', async () => {
    expect(await seen(forth)).toBe('open/open');
    expect(await seen(back)).toBe('open/open');
    expect(await wasUsed(forth)).toBe(false);
    const socket = dial(forth);
    await untilUsed(forth);
    expect(await wasUsed(back)).toBe(false);
    socket.destroy();
  });

  test('includes a first connection that is attempted while the link is disconnected', async () => {
    await links.install(forth, { kind: 'disconnect' });
    await links.install(forth, { kind: 'disconnect' });
    expect(await seen(forth)).toBe('refused/refused');
    expect(await wasUsed(forth)).toBe(false);
    const socket = dial(forth);
    await once(socket, 'close');
    expect(socket.bytesRead).toBe(0);
    await untilUsed(forth);
    await links.healAll();
    expect(await seen(forth)).toBe('open/open');
  });

  test('is refused by the kernel on a disconnected link that is known to be in use', async () => {
    const socket = dial(forth).on('error', () => {});
    await untilUsed(forth);
    await links.install(forth, { kind: 'disconnect' });
    await expect(once(dial(forth), 'connect')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    socket.destroy();
  });
});
