/** Builds the messages of the four protocols, and shows what a reader makes of them. */
import type { Reader } from '../protocols/common/reader.ts';
import { readerFor } from './readers.ts';

/** What the client sends, and then the server. One character is one byte. */
export type Turn = readonly [client: string, server: string];

/** Adds each request as `text [parameters] → result (transaction)`, with `!` before an error. */
export const readerInto = (lines: string[], offsets: number[] = []): Reader =>
  readerFor({
    onRequest({ text, parameters, action }, endOffset) {
      const values = parameters.length > 0 ? ` [${parameters.join(', ')}]` : '';
      const at = lines.push(`${action === undefined ? '' : `#${action} `}${text}${values}`) - 1;
      offsets.push(endOffset);
      return (result) => {
        const state = result.transaction === 'open' ? ' (open)' : '';
        lines[at] += ` → ${result.isError ? '!' : ''}${result.text}${state}`;
      };
    },
    unreadable: (reason) => void lines.push(`unread: ${reason}`),
  });

/** The bytes arrive in chunks of these sizes, in turn. */
export function readAll(
  turns: readonly Turn[],
  sizes: readonly number[] = [Infinity],
): { lines: string[]; offsets: number[] } {
  const read = { lines: [], offsets: [] };
  const reader = readerInto(read.lines, read.offsets);
  let count = 0;
  for (const turn of turns)
    for (const [side, text] of turn.entries())
      for (let at = 0; at < text.length;) {
        const chunk = Buffer.from(text.slice(at, (at += sizes[count++ % sizes.length]!)), 'latin1');
        reader[side === 0 ? 'fromClient' : 'fromServer'](chunk);
        // A socket may use its buffer again.
        chunk.fill(0x21);
      }
  reader.closed();
  return read;
}

export const byte = (value: number): string => String.fromCodePoint(value & 0xff);
export const int32 = (value: number): string =>
  [24, 16, 8, 0].map((n) => byte(value >> n)).join('');

export const pg = (type: string, body = ''): string => `${type}${int32(4 + body.length)}${body}`;
export const values = (...all: readonly string[]): string =>
  `\0${byte(all.length)}${all.map((value) => int32(value.length) + value).join('')}`;
export const columns = (type: number, ...names: readonly string[]): string =>
  pg(
    'T',
    `\0${byte(names.length)}${names.map((name) => name + '\0'.repeat(7) + int32(type) + '\0'.repeat(8)).join('')}`,
  );
export const parse = (sql: string): string => pg('P', `\0${sql}\0\0\0`);
/** With binary parameters and results. */
export const execute = (...all: readonly string[]): string =>
  pg('B', `\0\0\0\x01\0\x01${values(...all)}\0\x01\0\x01`) + pg('E', `\0${int32(0)}`);
export const sync = pg('S');
export const ready = pg('Z', 'I');
export const postgresLogin: readonly Turn[] = [
  [pg('', int32(80_877_103)), 'N'],
  [pg('', '\0\x03\0\0\0'), pg('R', int32(3))],
  [pg('p', 'hunter2\0'), pg('K', int32(101) + int32(0)) + ready],
];

export const my = (sequence: number, ...bodies: readonly string[]): string =>
  bodies
    .map(
      (body, i) =>
        [0, 8, 16].map((n) => byte(body.length >> n)).join('') + byte(sequence + i) + body,
    )
    .join('');
export const column = (name: string, type: number): string =>
  `\x03def\0\0\0${byte(name.length)}${name}\0\x0c\0\0\0\0\0\0${byte(type)}\0\0\0\0\0`;
export const ok = '\0\0\0\x02\0\0\0';
export const eof = '\xfe\0\0\x02\0';
/** The server offers everything. */
export const mysqlLogin = (capabilities = '\0\x02\0\0', extended = '\0'): Turn[] => [
  ['', my(0, `\n10.11\0\x05\0\0\0saltsalt\0\xfe\xff\0\0\0\xff\xff${'\0'.repeat(7)}\xff\0\0\0`)],
  [my(1, `${capabilities}${'\0'.repeat(24)}${extended}\0\0\0root\0`), my(2, '\xfeclear\0')],
  [my(3, 'hunter2'), my(4, ok)],
];

export const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;
export const commands = (...lines: readonly string[]): string =>
  lines
    .map((line) => `*${line.split(' ').length}\r\n${line.split(' ').map(bulk).join('')}`)
    .join('');
