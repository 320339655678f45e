import { expect, test } from 'vitest';
import { createTransport } from '../../links/transport.ts';
import { serveEmbedded } from '../serve.ts';

test.each([
  ['secret', 'Bearer secret', 200],
  [' secret\n', 'Bearer secret', 200],
  ['secret', 'Bearer other', 401],
  ['secret', 'secret', 401],
  ['secret', undefined, 401],
  [' ', undefined, 200],
])('with the token %j, Authorization %j gets %i', async (token, authorization, status) => {
  await using server = await serveEmbedded({ host: '127.0.0.1', port: 0, seed: 1, token });
  using transport = createTransport(30_000);
  const headers = authorization === undefined ? {} : { authorization };
  const url = `http://127.0.0.1:${server.address.port}/proxies`;
  expect(await transport.send('GET', url, { headers })).toMatchObject({ status });
});
