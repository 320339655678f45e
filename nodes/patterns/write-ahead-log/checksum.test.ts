import { crc32 } from 'node:zlib';
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { checksum } from './checksum.ts';

test.prop([fc.uint8Array({ minLength: 300, maxLength: 300 }), fc.nat(40), fc.nat(260)])(
  'the checksum of a short or long range is that of zlib',
  (bytes, from, length) => {
    expect(checksum(bytes, from, from + length)).toBe(crc32(bytes.subarray(from, from + length)));
  },
);
