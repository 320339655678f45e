/** The rules of `dsp explore` on the recorded trials of real applications. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import type { RecordedEntry } from '../check-history.ts';
import { inputOf } from '../input.fixture.ts';
import { explore } from './checker.ts';

const read = (name: string): Buffer => readFileSync(`test/fixtures/explorations/${name}`);
const labels = JSON.parse(String(read('labels.json'))) as Record<string, object>;

/** The subjects with a violation that their recording does not repeat after a restart. */
const unconfirmed = JSON.parse(String(read('unconfirmed.json'))) as Record<string, object>;

test.each(Object.keys(labels))('%s has its labelled violations', async (name) => {
  const lines = String(gunzipSync(read(`${name}.jsonl.gz`)))
    .trim()
    .split('\n');
  const entries = lines.slice(1).map((line) => JSON.parse(line) as RecordedEntry);
  const { findings } = await explore.check(inputOf(entries), defaultBudget);
  const violations = findings.filter(({ kind }) => kind !== 'note');
  expect(violations.map(({ type, title }) => `${type} ${title}`)).toEqual(
    Object.keys(labels[name]!),
  );
  const suspected = findings.filter(({ type }) => type === 'not-repeated');
  expect(suspected.map(({ title }) => title)).toEqual(Object.keys(unconfirmed[name] ?? {}));
});
