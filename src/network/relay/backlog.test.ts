import { expect, test } from 'vitest';
import { ExchangeBacklog } from './backlog.ts';

test('a backlog that is not taken stops growing, and names the link', () => {
  const backlog = new ExchangeBacklog();
  backlog.isRecording = true;
  const sent = { text: 'x'.repeat(2 ** 20), parameters: [] };
  const exchange = { ...sent, from: 'api', to: 'db', connection: 1, arrivedNs: 0 };
  for (let i = 0; i < 100; i++) backlog.add(exchange);
  expect(backlog.take()).toMatchObject({ exchanges: { length: 16 }, unread: [{ to: 'db' }] });
  backlog.add(exchange);
  expect(backlog.take()).toEqual({ exchanges: [exchange], unread: [] });
});
