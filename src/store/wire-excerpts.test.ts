import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SentCall } from '../core/model/simulated-record.ts';
import type { Exchange } from '../core/model/exchange.ts';
import { writeCalls, writeStatements } from './wire-excerpts.ts';
import { readWireLog } from './wire-log.ts';

const sent = { from: 'api', to: 'db', connection: 1, parameters: [], arrivedNs: 5, endedNs: 6 };
const sql = { ...sent, protocol: 'postgresql' } as const;
const log: Exchange[] = [
  { ...sent, protocol: 'http', to: 'bank', text: 'POST /charges', action: 7, result: '201' },
  { ...sql, text: 'COMMIT', action: 7, frames: ['server.js:40'], isReplyLost: true },
  { ...sql, text: 'BEGIN', action: 8 },
  { ...sql, text: 'DELETE FROM jobs WHERE ref = $1', parameters: ['7'] },
];

function callOf(exchange: Exchange): SentCall {
  const end = exchange.isReplyLost ? 'reset' : 'replied';
  return { exchange, sentNs: 4, hasArrived: true, end, endedNs: 7 };
}

test('the excerpts have the exchanges of the given actions, and open without the log', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-excerpts-'));
  const read = (name: string): unknown => JSON.parse(readFileSync(join(folder.path, name), 'utf8'));
  writeCalls(folder.path, log.map(callOf), [7]);
  writeStatements(folder.path, log, [7]);
  expect(read('calls.json')).toMatchObject([
    { request: 'POST /charges', reply: '201', end: 'replied' },
    { request: 'COMMIT', end: 'reset' },
  ]);
  expect(read('statements.json')).toMatchObject([{ place: 'server.js:40' }, { mentions: 7 }]);
  expect(readWireLog(folder.path)!.between(0, 10)).toHaveLength(3);
});

test('a call that never arrived has no time of arrival, and a reply has no secret', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-excerpts-'));
  const link = { action: 7, from: 'api', to: 'db' };
  const connect = { ...link, connection: 2, text: 'connect', parameters: [], arrivedNs: 0 };
  const login = { ...sql, action: 7, text: 'SELECT password FROM users' };
  const calls: SentCall[] = [
    { exchange: connect, sentNs: 3, hasArrived: false, end: 'refused', endedNs: 3 },
    callOf({ ...login, result: "password='hunter2'" }),
  ];
  writeCalls(folder.path, calls, [7]);
  const written = readFileSync(join(folder.path, 'calls.json'), 'utf8');
  expect(JSON.parse(written)).toEqual([
    { ...link, request: 'connect', sentNs: 3, endedNs: 3, end: 'refused' },
    expect.objectContaining({ sentNs: 4, arrivedNs: 5, answeredNs: 6, endedNs: 7 }),
  ]);
  expect(written).not.toContain('hunter2');
});
