import { expect, test } from 'vitest';
import type { Link } from '../../core/model/ids.ts';
import { Tap } from './tap.ts';

const frame = (type: number, length: number): Buffer =>
  Buffer.concat([Buffer.of(0, 0, length, type, 0, 0, 0, 0, 0), Buffer.alloc(length)]);
const settings = frame(4, 18);
const ping = frame(6, 8);
const headers = frame(1, 3);
const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

const losingTap = (): Tap =>
  new Tap({
    link: { from: 'n1', to: 'n2' } as Link,
    connection: 1,
    protocol: 'none',
    policies: [{ reply: () => ({ kind: 'lose' }) }],
    nowNs: () => 0,
    reset: () => {},
  });

test('HTTP/2 loses the reply and not the frames before it, however they are split', () => {
  const control = Buffer.concat([settings, ping]);
  for (let split = 0; split < control.length; split++) {
    const tap = losingTap();
    expect(tap.fromReceiver(control.subarray(0, split))).toBe(true);
    tap.deliver(tap.fromSender(preface));
    expect(tap.fromReceiver(control.subarray(split))).toBe(true);
    expect(tap.isWaiting).toBe(false);
    expect(tap.fromReceiver(Buffer.concat([ping, headers]))).toBe(false);
  }
});

test('in another protocol, the same bytes are a reply', () => {
  const tap = losingTap();
  tap.deliver(tap.fromSender(Buffer.from('hello')));
  expect(tap.fromReceiver(ping)).toBe(false);
});
