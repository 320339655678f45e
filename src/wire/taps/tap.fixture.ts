/** A tap on a connection to Redis. */
import { nodeId } from '../../core/model/ids.ts';
import type { Exchange, UnreadLink } from '../../core/model/exchange.ts';
import type { Policy } from './policy.ts';
import { Tap, type TapOptions } from './tap.ts';

export const link = { from: nodeId(1), to: nodeId(2) };

/** `commands` are separated by commas. */
export function resp(commands: string): Buffer {
  const all = commands.split(', ').map((command) => command.split(' '));
  const lines = all.flatMap((words) =>
    [`*${words.length}`].concat(words.map((word) => `$${word.length}\r\n${word}`)),
  );
  return Buffer.from(`${lines.join('\r\n')}\r\n`);
}

export function tapWith(policies: readonly Policy[], options: Partial<TapOptions> = {}) {
  const seen = { nowNs: 0, resets: 0, log: [] as Exchange[], unread: [] as UnreadLink[] };
  const tap: Tap = new Tap({
    link,
    connection: 1,
    policies,
    nowNs: () => seen.nowNs,
    reset: () => (seen.resets++, tap.close()),
    ended: ({ exchange }) => seen.log.push(exchange),
    unread: (unread) => seen.unread.push(unread),
    ...options,
  });
  const send = (commands: string): boolean => tap.deliver(tap.fromSender(resp(commands)));
  const reply = (): boolean => tap.fromReceiver(Buffer.from('+OK\r\n'));
  return { tap, seen, send, reply, ask: (commands: string) => send(commands) && reply() };
}
