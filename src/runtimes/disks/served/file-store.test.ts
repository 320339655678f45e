import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FileStore, StoredBytes } from './file-store.ts';

test('lists only the written blocks of a sparse file', () => {
  const store = new FileStore(mkdtempSync(join(tmpdir(), 'dsp-store-')));
  onTestFinished(() => {
    store.remove(1);
    rmSync(store.folder, { recursive: true });
  });
  const file = new StoredBytes(store, 1);
  file.resize(2 ** 31);
  file.write(8192, Uint8Array.of(1, 2));
  expect(file.dataRanges(0, Infinity)).toEqual([[8192, 12_288]]);
  file.resize(8192);
  file.resize(2 ** 31);
  expect(file.dataRanges(0, Infinity)).toEqual([]);
});
