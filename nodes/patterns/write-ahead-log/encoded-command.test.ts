import { crc32 } from 'node:zlib';
import { fc, test } from '@fast-check/vitest';
import { expect } from 'vitest';
import { encodedCommand } from './encoded-command.ts';

const commands = Array.from({ length: 20 }, (_, value) => ({ call: 'put', key: 'größe', value }));

test.prop([fc.array(fc.constantFrom(...commands), { minLength: 30 })])(
  'a command has its own bytes and digest, whichever were encoded before',
  (asked) => {
    for (const command of asked) {
      const text = JSON.stringify(command);
      const { bytes, digest } = encodedCommand(command);
      expect(Buffer.from(bytes).toString()).toBe(text);
      expect(digest).toBe(crc32(text).toString(16).padStart(8, '0'));
    }
  },
);
