import { expect, test } from 'vitest';
import type { Connection } from '../sdk/network.ts';
import { openConnections } from './open-connections.ts';

const connection = (): Connection => ({ send: () => true, close: () => {} });
const events = { frame: () => {}, closed: () => {} };

test('a connection counts until either end closes it', () => {
  const open = openConnections();
  let own = connection();
  const other = open.admit(connection(), () => events);
  open.admit(connection(), (admitted) => {
    own = admitted;
    return events;
  });
  expect(open.count()).toBe(2);
  other?.closed('reset');
  expect(open.count()).toBe(1);
  own.close();
  expect(open.count()).toBe(0);
});

test('a connection that is refused does not count', () => {
  const open = openConnections();
  expect(open.admit(connection(), () => undefined)).toBeUndefined();
  expect(open.count()).toBe(0);
});
