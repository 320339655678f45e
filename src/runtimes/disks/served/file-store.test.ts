import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copySparse, zeroRange } from '../model/sparse-bytes.ts';
import { FileStore, StoredBytes } from './file-store.ts';

test('copies and clears only the written blocks of a sparse file', () => {
  const store = new FileStore(mkdtempSync(join(tmpdir(), 'dsp-store-')));
  onTestFinished(() => {
    store.remove(1);
    rmSync(store.folder, { recursive: true });
  });
  const file = new StoredBytes(store, 1);
  file.resize(2 ** 31);
  file.write(8192, Uint8Array.of(1, 2));
  expect(copySparse(file, 0, 8194)).toEqual([{ position: 8192, bytes: Uint8Array.of(1, 2) }]);
  zeroRange(file, 8193, Infinity);
  expect([...file.read(8192, 2)]).toEqual([1, 0]);
  expect(file.dataRanges(0, Infinity)).toEqual([[8192, 12_288]]);
  file.resize(8192);
  file.resize(2 ** 31);
  expect(file.dataRanges(0, Infinity)).toEqual([]);
});
