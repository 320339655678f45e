import { expect, test } from 'vitest';
import type { Link } from '../../core/model/ids.ts';
import { nsPerSecond } from '../../core/time.ts';
import { accessOf } from '../../wire/access.ts';
import type { OpenExchange } from '../../wire/taps/policy.ts';
import { WriteStalls } from './write-stalls.ts';

const linkFrom = (from: string): Link => ({ from, to: 'db' }) as Link;
const links = [linkFrom('w1'), linkFrom('w2')];

function holding() {
  let nowNs = 0;
  const stalls = new WriteStalls(() => nowNs);
  const send = (from: string, text: string): Promise<void> | undefined => {
    const request = {
      exchange: { protocol: 'postgresql', text },
      access: accessOf('postgresql', text),
    };
    return stalls.stall(linkFrom(from), request as OpenExchange);
  };
  const begin = (isRepeated: boolean): void => {
    stalls.start({ holder: 'w1', links, isRepeated });
    void send('w2', 'INSERT INTO orders VALUES (1)');
    nowNs += nsPerSecond;
  };
  begin(false);
  return { stalls, send, begin };
}

test('holds the first write that only the holder sends, until it is stopped', async () => {
  const { stalls, send } = holding();
  expect(send('w1', 'SELECT * FROM orders')).toBeUndefined();
  expect(send('w1', 'INSERT INTO orders VALUES (2)')).toBeUndefined();
  const held = send('w1', 'INSERT INTO invoices VALUES (2)');
  expect(stalls.isHolding).toBe(true);
  expect(send('w1', 'DELETE FROM orders WHERE id = 2')).toBeUndefined();
  stalls.stop();
  await expect(held).resolves.toBeUndefined();
});

test('a later round holds another kind of write, also one that the successor has sent', () => {
  const { send, begin } = holding();
  expect(send('w1', 'INSERT INTO invoices VALUES (2)')).toBeDefined();
  expect(send('w2', 'DELETE FROM orders WHERE id = 2')).toBeUndefined();
  begin(true);
  expect(send('w1', 'INSERT INTO invoices VALUES (3)')).toBeUndefined();
  expect(send('w1', 'DELETE FROM orders WHERE id = 3')).toBeDefined();
});
