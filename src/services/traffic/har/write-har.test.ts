import { readFileSync, statSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { TrafficEntry } from '../messages.ts';
import { entriesIn, harFileWith } from './har.fixture.ts';
import { HarWriter } from './write-har.ts';

const entryWith = (body: Buffer, ...headers: (readonly [string, string])[]): TrafficEntry => ({
  request: {
    method: 'POST',
    target: '/a?b=%20',
    headers: [['host', 'localhost'], ...headers],
    body,
  },
  response: {
    status: 201,
    headers: [
      ['set-cookie', 'a=1'],
      ['set-cookie', 'b=\xe9'],
    ],
    body,
  },
});

test('entries survive a round trip, in a file that only its owner can read', async () => {
  const entries: TrafficEntry[] = [
    entryWith(Buffer.from('\ufeff"é😀\ufffd"'), ['content-type', 'application/json']),
    entryWith(Buffer.from([0, 0xff, 0xc3])),
    entryWith(gzipSync('a'), ['content-encoding', 'gzip']),
    entryWith(Buffer.alloc(0)),
    { ...entryWith(Buffer.from('half')), lacksBody: true },
  ];
  const path = harFileWith('an older, readable file');
  const writer = await HarWriter.create(path, 'http://127.0.0.1:3000');
  await Promise.all(entries.map((entry) => writer.add(entry)));
  await writer.close();
  await writer.close();
  expect(await entriesIn(path)).toEqual(entries);
  expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({ log: { version: '1.2' } });
  expect(statSync(path).mode & 0o777).toBe(0o600);
});

test('a file that was not closed is reported as cut off', async () => {
  const path = harFileWith('');
  const writer = await HarWriter.create(path, 'http://127.0.0.1:3000');
  await writer.add(entryWith(Buffer.from('a')));
  await expect(entriesIn(path)).rejects.toThrow('is cut off after entry 1');
  await writer.close();
});
