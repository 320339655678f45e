import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { harFileWith } from './har.fixture.ts';
import { openHar } from './read-har.ts';

const withEntries = (entries: string): string => `{"log":{"entries":[${entries}]}}`;
const tinyEntry = '{"request":{"url":""}}';

test.each([
  ['1,000,000 entries', () => withEntries(`${tinyEntry},`.repeat(1_000_000) + tinyEntry)],
  ['128 MB', () => withEntries(`{"comment":"${'a'.repeat(129 * 2 ** 20)}"}`)],
  ['256 MB', () => Buffer.concat(Array<Buffer>(257).fill(gzipSync(Buffer.alloc(2 ** 20))))],
])(
  'a file beyond %s is refused, and the limit is named',
  { timeout: 240_000 },
  async (limit, content) => {
    await expect(openHar(harFileWith(content()))).rejects.toThrow(
      `more than ${limit}, the limit for`,
    );
  },
);
