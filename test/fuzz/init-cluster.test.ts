/** Damaged Procfiles and `.proto` files: `dsp init` writes valid code, or names the line. */
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { expect, test } from 'vitest';
import { drafted } from '../../src/cli/init/cluster/drafted.fixture.ts';
import { parseProcfile } from '../../src/compose/procfile/procfile.ts';
import { DspError } from '../../src/core/errors.ts';
import { damage, damaged, type Damage } from './damage.ts';
import { fuzz } from './fuzzing.ts';

const fixture = (name: string): string =>
  readFileSync(new URL(`../fixtures/local-cluster/${name}`, import.meta.url), 'utf8');

test.each([
  ['Procfile', fixture('Procfile')],
  ['kv.proto', fixture('kv.proto')],
])('a damaged %s gives a configuration that parses', async (name, whole) => {
  await fuzz(100, [damage], (done: Damage) => {
    const { text } = drafted({ [name]: damaged(whole, done) });
    expect(stripTypeScriptTypes(text)).toContain('localCluster(');
  });
});

test('a damaged Procfile has commands of one line, or an error with its line', async () => {
  const outcomeOf = (text: string): string => {
    try {
      return `read ${[...parseProcfile(text).values()].join(' ')}`;
    } catch (thrown) {
      if (thrown instanceof DspError) return thrown.message;
      throw thrown;
    }
  };
  await fuzz(500, [damage], (done: Damage) => {
    expect(outcomeOf(damaged(fixture('Procfile'), done))).toMatch(/^(read|line \d+:) .*$/);
  });
});
