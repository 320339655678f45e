import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Exchange } from '../core/model/exchange.ts';
import { writeExcerpts } from './wire-excerpts.ts';
import { readWireLog } from './wire-log.ts';

const sent = { from: 'api', to: 'db', connection: 1, parameters: [], arrivedNs: 5, endedNs: 6 };
const sql = { ...sent, protocol: 'postgresql' } as const;
const log: Exchange[] = [
  { ...sent, protocol: 'http', to: 'bank', text: 'POST /charges', action: 7, result: '201' },
  { ...sql, text: 'COMMIT', action: 7, frames: ['server.js:40'], isReplyLost: true },
  { ...sql, text: 'BEGIN', action: 8 },
  { ...sql, text: 'DELETE FROM jobs WHERE ref = $1', parameters: ['7'] },
];

test('the excerpts have the exchanges of the given actions, and open without the log', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-excerpts-'));
  const read = (name: string): unknown => JSON.parse(readFileSync(join(folder.path, name), 'utf8'));
  writeExcerpts(folder.path, log, [7]);
  expect(read('calls.json')).toMatchObject([
    { request: 'POST /charges', reply: '201', end: 'replied' },
    { request: 'COMMIT', end: 'reset' },
  ]);
  expect(read('statements.json')).toMatchObject([{ place: 'server.js:40' }, { mentions: 7 }]);
  expect(readWireLog(folder.path)!.between(0, 10)).toHaveLength(3);
});
