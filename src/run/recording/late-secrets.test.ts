import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { encodeEntry } from '../../core/history/codec.ts';
import type { Entry } from '../../core/history/entry.ts';
import { redactionScope, redactor } from '../../redaction/current.ts';
import { redactHistoryAgain } from './late-secrets.ts';

const historyWith = (result: string, mark: string): string =>
  [
    { process: 0, type: 'invoke', f: 'read', value: 'hunter22' },
    { process: 0, type: 'ok', f: 'read', value: [result, 'onWire77'] },
    { process: 'phase', type: 'info', f: 'explore-trial', value: { text: mark } },
  ]
    .map((entry, index) => encodeEntry(Object.assign({ index, timeNs: index }, entry) as Entry))
    .join('');

test('hides a secret in earlier results and marks, and keeps what a replay needs', () => {
  using _ = redactionScope();
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-late-'));
  const path = join(folder.path, 'history.jsonl');
  writeFileSync(path, historyWith('hunter22', 'onWire77'));
  expect(redactHistoryAgain(folder.path)).toEqual([]);

  redactor().addSecret('hunter22');
  redactor().onWire(() => redactor().addSecret('onWire77'));
  for (const file of redactHistoryAgain(folder.path)) file.commit();
  expect(readFileSync(path, 'utf8')).toBe(historyWith('[secret-1]', '[secret-2]'));
});
