/** Requests and replies as the kernel's `linux/fuse.h` lays them out, written down in bytes. */
import { describe, expect, test } from 'vitest';
import { detachedFile } from '../../model/detached-file.ts';
import { attributesReply, decodeChanges, entryReply } from './attributes.ts';
import { decodeRequest, encodeReply } from './protocol.ts';

const bytes = (...parts: readonly string[]): Buffer =>
  Buffer.from(parts.join('').replaceAll(' ', ''), 'hex');

describe('a request', () => {
  const header = (operation: string) =>
    bytes(
      '2c000000',
      operation,
      '0700000000000000 0500000000000000',
      'e8030000 64000000 01000000 00000000',
    );

  test('has an operation, an inode, the caller’s ids and a body', () => {
    const request = decodeRequest(Buffer.concat([header('01000000'), Buffer.from('log\0more')]));
    expect(request).toMatchObject({ operation: 'lookup', id: 7n, inode: 5, uid: 1000, gid: 100 });
    expect(request.body.toString()).toBe('log\0');
  });

  test('may be one that this file system does not have', () => {
    const { operation } = decodeRequest(Buffer.concat([header('27000000'), Buffer.alloc(4)]));
    expect(operation).toBeUndefined();
  });
});

test('a reply begins with its length, an error and the id of its request', () => {
  expect(encodeReply(7n, bytes('abcd'))).toEqual(bytes('12000000 00000000 0700000000000000 abcd'));
  expect(encodeReply(7n, bytes(), 'ENOENT')).toEqual(bytes('10000000 feffffff 0700000000000000'));
});

test('the reply to the largest read is complete', () => {
  const body = Buffer.alloc(2 ** 20, 'x');
  expect(encodeReply(7n, body).subarray(16).equals(body)).toBe(true);
});

describe('attributes', () => {
  const times = { accessedMs: 1500, modifiedMs: 2000.5, changedMs: -1, bornMs: 0 };
  const inode = detachedFile(9, { mode: 0o100_644, uid: 1, gid: 2, ...times });

  test('are at the right offsets in a reply', () => {
    const attributes = bytes(
      '0900000000000000 0000000000000000 0000000000000000',
      '0100000000000000 0200000000000000 ffffffffffffffff',
      '0065cd1d 20a10700 c0878b3b a4810000',
      '00000000 01000000 02000000 00000000 00100000 00000000',
    );
    expect(attributesReply(inode).subarray(16)).toEqual(attributes);
    expect(entryReply(inode).subarray(40)).toEqual(attributes);
  });

  test('are absent where there is no such name', () => {
    expect(entryReply(undefined).readBigUInt64LE(0)).toBe(0n);
  });

  test('are changed only where the request says so', () => {
    const body = Buffer.alloc(88);
    body.writeUInt32LE(1 | 8, 0);
    body.writeUInt32LE(5, 16);
    body.writeUInt32LE(0o600, 68);
    expect(decodeChanges(body, 77)).toEqual({
      size: 5,
      attributes: { mode: 0o600, changedMs: 77 },
    });
  });
});
