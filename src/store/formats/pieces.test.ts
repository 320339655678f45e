import { execFileSync, spawn } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { piecesOfFile, utf8Pieces } from './pieces.ts';

test('a pipe that does not wait is waited for', () => {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-pieces-'));
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  // Open for both, so that it has a writer from the beginning, who says nothing yet.
  const descriptor = openSync(pipe, constants.O_RDWR | constants.O_NONBLOCK);
  try {
    spawn('sh', ['-c', `sleep 0.1; printf said > "${pipe}"`], { stdio: 'ignore' });
    expect(piecesOfFile(descriptor).next().value?.toString()).toBe('said');
  } finally {
    closeSync(descriptor);
    rmSync(folder, { recursive: true });
  }
});

/** One byte a piece, so that every character is split. */
const textOf = (bytes: Buffer): string => {
  const pieces = [...bytes].map((byte) => Buffer.of(byte)).values();
  return Buffer.concat(Iterator.from(utf8Pieces(pieces, 'file')).toArray()).toString();
};

test('drops a byte order mark, and a character that a kill has cut off', () => {
  expect(textOf(Buffer.from('\uFEFF"café" 😀').subarray(0, -1))).toBe('"café" ');
});

test.each(['latin1', 'utf16le'] as const)('refuses text in %s', (encoding) => {
  expect(() => textOf(Buffer.from('"café"', encoding))).toThrow('file: is not text in UTF-8');
});
