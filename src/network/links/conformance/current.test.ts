/** What Toxiproxy 2.13 has and older servers lack. */
import { describe, expect, test } from 'vitest';
import { servers, useServer } from '../servers.fixture.ts';
import { realIsCurrent } from './current.fixture.ts';
import { type Proxied, proxied } from './proxied.fixture.ts';

const current = servers.filter(({ name }) => name === 'embedded' || realIsCurrent);

const add = (proxy: Proxied, type: string, attributes: object) =>
  proxy.change('POST', '/toxics', { name: type, type, stream: 'upstream', attributes });

/** What the upstream has received when a client has sent this and closed. */
async function arrivalOf(proxy: Proxied, sent: Buffer): Promise<Buffer> {
  const { client, server } = await proxy.connect();
  client.socket.end(sent);
  await server.ended;
  return server.received();
}

const ascending = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));

describe.each(current)('on the $name server', (server) => {
  const api = useServer(server);

  test.each([0, -1])('a bandwidth of %i is no limit', async (rate) => {
    await using proxy = await proxied(api.running.apiUrl);
    await add(proxy, 'bandwidth', { rate });
    expect(await arrivalOf(proxy, ascending)).toEqual(ascending);
  });

  test.each([
    [{ average_size: 0 }, 'average_size must be greater than 0'],
    [{ average_size: 4, size_variation: 5 }, 'size_variation must be at least 0 and at most'],
    [{ average_size: 4, size_variation: -1 }, 'size_variation must be at least 0 and at most'],
  ])('a slicer with %j is refused, also as a change', async (attributes, why) => {
    await using proxy = await proxied(api.running.apiUrl);
    const refusal = `400 {"error":"bad request body: ${why}`;
    await expect(add(proxy, 'slicer', attributes)).rejects.toThrow(refusal);
    const { body } = await add(proxy, 'slicer', { average_size: 3, size_variation: 3 });
    expect(body).toContain('{"average_size":3,"size_variation":3,"delay":0}');
    await expect(proxy.updateToxic('slicer', { attributes })).rejects.toThrow(refusal);
    expect(await proxy.change('GET', '/toxics/slicer')).toMatchObject({ body });
  });

  /** Each byte is a chunk of its own. */
  async function afterLoss(attributes: object): Promise<Buffer> {
    await using proxy = await proxied(api.running.apiUrl);
    await add(proxy, 'slicer', { average_size: 1 });
    await add(proxy, 'packet_loss', attributes);
    return await arrivalOf(proxy, ascending);
  }

  test.each([
    [{}, 256],
    [{ loss_rate: -1, correlation: 1 }, 256],
    [{ loss_rate: 1, correlation: -1 }, 0],
    [{ loss_rate: 7 }, 0],
  ])('packet_loss with %j passes %i of 256 chunks', async (attributes, chunks) => {
    expect(await afterLoss(attributes)).toHaveLength(chunks);
  });

  test('packet_loss drops its share, and keeps the rest in order', async () => {
    const arrived = [...(await afterLoss({ loss_rate: 0.5 }))];
    expect(Math.abs(arrived.length - 128)).toBeLessThan(64);
    expect(arrived).toEqual(arrived.toSorted((a, b) => a - b));
  });

  test('packet_loss with full correlation drops everything after the first loss', async () => {
    const arrived = await afterLoss({ loss_rate: 0.2, correlation: 1 });
    expect(arrived.length).toBeLessThan(256);
    expect(arrived).toEqual(ascending.subarray(0, arrived.length));
  });
});
