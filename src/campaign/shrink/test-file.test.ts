import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { simPlan } from '../../run/plan/plan.fixture.ts';
import { testFile } from './test-file.ts';

const found = {
  plan: { ...simPlan({ nemesis: ['kill'] }), schedule: { calm: false, operations: [] } },
  entries: [],
  finding: 'not-linearizable',
  summary: 'a node said */ process.exit(1) /*\nand more',
  replay: 'npx dsp replay results/x',
  trials: 3,
};

test('a node’s output cannot break out of its comment', () => {
  const text = testFile(found);
  const comment = text.slice(0, text.indexOf('*/'));
  expect(comment).toContain('a node said * / process.exit(1) /*\\nand more');
  expect(text.slice(comment.length)).not.toContain('process.exit');
});

test('outside the simulator the test repeats as often as a candidate was tried, and says why', () => {
  expect(testFile(found)).not.toContain('repeats');
  const text = testFile({ ...found, plan: { ...found.plan, runtime: 'process' } });
  expect(text).toContain(', repeats: 2 }');
  expect(text).toContain('Under --runtime process processes interleave nondeterministically');
});

test('a test claims to fail only if its run has failed', () => {
  expect(testFile(found)).toContain('It fails while');
  expect(testFile({ ...found, fails: false })).not.toContain('It fails while');
});

test('a violation fails the test, and a note does not', async () => {
  const [, body = ''] = /async \(\) => \{([^]*)\}\);\n$/.exec(testFile(found)) ?? [];
  const run = (kind: string): unknown =>
    runInNewContext(`(async () => {${body}})()`, {
      expect,
      plan: found.plan,
      replayPlan: async () => ({ findings: [{ kind }] }),
    });
  await expect(run('note')).resolves.toBeUndefined();
  await expect(run('safety')).rejects.toThrow('to deeply equal []');
});
