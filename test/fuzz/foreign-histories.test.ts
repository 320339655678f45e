/**
 * Damaged histories of other tools, in every form: none is hung on, and damage is never taken for a
 * violation.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkHistory } from '../../checkers/check-history.ts';
import { makeChecker } from '../../checkers/registry.ts';
import type { CheckerSpec } from '../../src/core/seams/checker.ts';
import { parseHistory } from '../../src/store/formats/read-history.ts';
import type { FormatName } from '../../src/store/formats/registry.ts';
import { limitVerdict } from '../../src/judge/malformed.ts';
import { describePublicHistories, publicHistory } from '../support/public-histories.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz, kept, told } from './fuzzing.ts';

const text = (name: string): string => readFileSync(publicHistory(name), 'utf8');
const objects = (text: string, format: FormatName) =>
  parseHistory(text, 'file', format).entries.map(({ process, type, f, key, value }) =>
    JSON.stringify({ process, type, f, ...(key === undefined ? {} : { key }), value }),
  );

const checks = {
  register: { checker: 'linearizable', options: { model: 'cas-register' } },
  store: { checker: 'linearizable', options: { model: 'kv' } },
  append: { checker: 'list-append', options: { consistency: 'read-committed' } },
} satisfies Record<string, CheckerSpec>;

/**
 * Whatever of this was lost, a correct history does not look wrong. Nobody can tell that a list
 * once had another element.
 */
const losses = {
  register: ['cut off', 'a line lost', 'a word lost'],
  store: ['cut off', 'a line lost', 'a word lost', 'a value lost'],
  append: ['cut off', 'a line lost'],
} satisfies Record<string, readonly Damage['how'][]>;

describePublicHistories('damaged histories of other tools', () => {
  const log = (): string => text('etcd-jepsen/etcd_002.log');
  const kv = (): string => text('kv/c10-ok.txt').split('\n').slice(0, 300).join('\n');
  const elle = (): string => text('elle/paper-example.edn');

  test.each<[FormatName, keyof typeof checks, () => string]>([
    ['jepsen-log', 'register', log],
    ['porcupine-kv', 'store', kv],
    ['edn', 'append', elle],
    ['edn', 'store', kv],
    ['jsonl', 'store', () => objects(kv(), 'porcupine-kv').join('\n')],
    ['elle-cli-json', 'append', () => `[${objects(elle(), 'edn').join(',\n')}]`],
  ])('%s, %s', async (format, kind, read) => {
    const whole = read();
    const checker = makeChecker(checks[kind]);
    const judged = (text: string) =>
      told(async () => {
        const { problems, torn, ...history } = parseHistory(text, 'file', format);
        const budget = { timeMsMax: 2000, memoryBytesMax: 2 ** 28 };
        const { verdict } = await checkHistory(checker, { ...history, torn }, budget);
        const found = limitVerdict(verdict, torn, problems).verdict.verdict;
        return problems.first.length === 0 ? found : `${found}, with a word`;
      }, text);
    const isLoss = (how: Damage['how']) => (losses[kind] as readonly string[]).includes(how);
    expect(await judged(whole)).toBe('valid');
    const isTold = async (done: Damage): Promise<void> => {
      const text = damaged(whole, done);
      const found = await judged(text);
      if (isLoss(done.how) && found === 'invalid')
        throw new Error(`a correct history is invalid; ${kept(text)}`);
    };
    await fuzz(150, [damage], isTold);
  });
});
