/** The known verdict of every recorded history, under both readings of a failed compare-and-set. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { describePublicHistories, publicHistory } from '../../test/support/public-histories.ts';
import {
  etcdVerdicts,
  knossosVerdicts,
  kvVerdicts,
} from '../../test/support/public-history-files.ts';
import { parseHistory, readHistoryFile } from '../../src/store/formats/read-history.ts';
import type { FormatName } from '../../src/store/formats/registry.ts';
import { linearizable } from './checker.ts';
import { check, counterexampleOf, verdictOf } from './check.fixture.ts';

const read = (format: FormatName, path: string) =>
  parseHistory(readFileSync(publicHistory(path), 'utf8'), path, format);

const inWords = { valid: 'valid', invalid: 'invalid (safety)' };

describePublicHistories('etcd under partitions', () => {
  test.each(Object.entries(etcdVerdicts))('%s is %s', async (name, verdict) => {
    const history = read('jepsen-log', name);
    const didNotHappen = linearizable('cas-register');
    const isEvidence = linearizable('cas-register', { failedIsEvidence: true });
    expect(await verdictOf(didNotHappen, history)).toBe(inWords[verdict]);
    expect(await verdictOf(isEvidence, history)).toBe(inWords[verdict]);
  });

  const violations = Object.keys(etcdVerdicts).filter((name) => etcdVerdicts[name] === 'invalid');
  test.each(violations)('the counterexample of %s is small', async (name) => {
    const history = read('jepsen-log', name);
    const result = await check(linearizable('cas-register'), history);
    const { operations, smallest } = counterexampleOf(result);
    expect(smallest).toBe(true);
    expect(operations.length).toBeLessThanOrEqual(15);
  });
});

describePublicHistories('key-value store', () => {
  test.each(Object.entries(kvVerdicts))('%s is %s', async (name, verdict) => {
    const history = read('porcupine-kv', name);
    expect(await verdictOf(linearizable('kv'), history)).toBe(inWords[verdict]);
  });
});

describePublicHistories('compare-and-set registers of Knossos', () => {
  test.each(Object.entries(knossosVerdicts))('%s is %s', async (name, verdict) => {
    const history = read('edn', name);
    expect(await verdictOf(linearizable('cas-register'), history)).toBe(inWords[verdict]);
  });
});

test('a register on Redis whose old master went on answering after a failover is invalid', async () => {
  const file = '../../test/fixtures/histories/redis-sentinel-split-brain.jsonl';
  const history = readHistoryFile(fileURLToPath(new URL(file, import.meta.url)));
  expect(await verdictOf(linearizable('cas-register'), history)).toBe('invalid (safety)');
});
