import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { redactionScope, redactor } from '../redaction/current.ts';
import type { Exchange } from '../core/model/exchange.ts';
import { readWireLog } from './wire-log.ts';
import { WireLogWriter } from './wire-writer.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const link = { from: 'api', to: 'db' };
const columns = 'größe, '.repeat(20);
const select = (n: number): Exchange => ({
  ...link,
  protocol: 'postgresql',
  connection: 1,
  text: `/*line:${n}*/ SELECT ${columns}id FROM t WHERE id = ${n}`,
  parameters: [],
  arrivedNs: n,
});
const selects = (length: number): Exchange[] => Array.from({ length }, (_, n) => select(n));
const stored = (): string => readFileSync(join(folder, 'wire.jsonl'), 'utf8');
const everything = (): readonly Exchange[] | undefined => readWireLog(folder)?.between(0, Infinity);

function write(exchanges: readonly Exchange[], bytesMax?: number): void {
  using writer = new WireLogWriter(folder, bytesMax);
  for (const exchange of exchanges) {
    writer.add(exchange);
    writer.addUnread({ ...link, reason: 'TLS' });
  }
}

test('a period is read in order of arrival, and what repeats is stored once', () => {
  write(selects(1000).toSorted((a, b) => (a.arrivedNs % 3) - (b.arrivedNs % 3)));
  const log = readWireLog(folder)!;
  expect(log.between(700, 702)).toEqual([700, 701, 702].map(select));
  expect([log.unread, log.fullAtNs]).toEqual([[{ ...link, reason: 'TLS' }], undefined]);
  expect(stored().split(columns)).toHaveLength(2);
});

test('a full log ends, and says when', () => {
  write(selects(100), 2000);
  expect(stored().length).toBeLessThan(2200);
  expect(everything()).toEqual(selects(readWireLog(folder)!.fullAtNs! + 1));
});

test('a damaged line and a cut-off end lose only themselves', () => {
  write(selects(4));
  writeFileSync(join(folder, 'wire.jsonl'), stored().replace('[]', '7').slice(0, -9));
  expect(everything()).toEqual([1, 2].map(select));
});

test('without traffic, or without a folder to write to, there is no log and no error', () => {
  write([]);
  expect(everything()).toBeUndefined();
  rmSync(folder, { recursive: true });
  write(selects(1));
  expect(everything()).toBeUndefined();
});

test('secrets never reach the disk, and one that is learned later is removed at the end', () => {
  using _ = redactionScope();
  const writer = new WireLogWriter(folder);
  writer.add({ ...select(0), text: "UPDATE u SET password = 'hunter', a = 'Zk39dkQx'" });
  for (const exchange of selects(600)) writer.add(exchange);
  expect(stored()).toContain("password = '[secret-1]', a = 'Zk39dkQx'");
  redactor().learn({ token: 'Zk39dkQx' });
  writer.close();
  expect(everything()![0]!.text).toContain("a = '[secret-2]'");
});

test('statements.json and calls.json are read as one log, without duplicates', () => {
  const call = { ...link, action: 7, request: 'SELECT', sentNs: 1, answeredNs: 3, end: 'reset' };
  const calls = [call, { ...call, to: 'bank', request: 'POST /charges', reply: '201' }];
  const statement = { ...select(2), protocol: undefined, place: 'a.js:4' };
  writeFileSync(join(folder, 'calls.json'), JSON.stringify(calls));
  writeFileSync(join(folder, 'statements.json'), JSON.stringify([statement]));
  expect(everything()).toMatchObject([
    { protocol: 'http', action: 7, text: 'POST /charges', result: '201', isReplyLost: true },
    { ...select(2), frames: ['a.js:4'] },
  ]);
});
