import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { PublicText } from './public-text.ts';

const secret = 'sunshine';
const known = new PublicText({
  folder: import.meta.dirname,
  project: 'kv --name node$n --port 700$n --wait ${n}s; level=debug; weights="1 1 2 3 5 8"',
  installed: () => [Buffer.from('\0replSet\0sunshine\0shine\0')],
  private: `password: ${secret}\npin: 471\nword: Set\nnode: 2`,
});

test.each([
  'kv --name node2 --port 7004 --wait 5s',
  'replSet=node12',
  'wait 47 2',
  '127.0.0.1:7001 127.0.0.2:7002',
  '1 1 2 3 5 8',
  '--long-option=debug',
  './public-text.test.ts',
])('%s is public', (text) => {
  expect(known.explains(text)).toBe(true);
});

const bytes = [...Buffer.from(secret)];

test.each([
  secret,
  secret.toUpperCase(),
  secret.slice(3),
  'enihsnus',
  createHash('sha1').update(secret).digest('hex').slice(0, 8),
  bytes.join(' '),
  bytes.map((byte) => byte.toString(16)).join(':'),
  '20271',
  '471',
  'Set',
  './no-such-file.ts',
])('%s is not', (text) => {
  expect(known.explains(`level=${text}`)).toBe(false);
});
