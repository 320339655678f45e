import { describe, expect, test } from 'vitest';
import { judgedInvariant } from '../../report/text/pattern-results.ts';
import { RuledNodes } from './rules.fixture.ts';

const events = {
  acquired: [{ log: /got the lock (?<generation>\d+)/ }, { log: 'got the lock' }],
  acted: { log: 'job starts' },
  released: { log: 'lost the lock' },
};
const withActs = () =>
  new RuledNodes(events, { oneAtATime: 'acquired', acts: 'acted', until: 'released' });
const withoutActs = () => new RuledNodes(events, { oneAtATime: 'acquired', until: 'released' });
const outcomeOf = async (nodes: RuledNodes) => judgedInvariant(await nodes.result()).outcome;

const job = 'job starts';

async function elect(nodes: RuledNodes, line = 'got the lock'): Promise<void> {
  await nodes.log('n1', line);
  await nodes.repeat(3, { n1: job, n2: 'standing by' });
}

describe('a holder that is cut off', () => {
  test.each([
    ['without a generation', 'got the lock', 'got the lock'],
    ['with one', 'got the lock 1', 'got the lock 2'],
  ])('breaks the rule if it goes on, %s', async (_title, first, second) => {
    using nodes = withActs();
    await elect(nodes, first);
    nodes.start('partition', 'n1');
    await nodes.log('n2', second);
    await nodes.repeat(2, { n1: job, n2: job });
    const { findings, summary } = await nodes.result();
    expect(summary).toMatch(/^two holders: n1 still logged acted 1\.\d s after n2 had taken over$/);
    expect(findings[0]!.details).toMatchObject({
      events: [{ seen: { text: first } }, { seen: { text: second } }, { seen: { text: job } }],
    });
  });

  test('breaks it if its job goes on after the release', async () => {
    using nodes = withActs();
    await elect(nodes);
    await nodes.log('n1', 'lost the lock');
    await nodes.log('n2', 'got the lock');
    await nodes.repeat(2, { n1: job, n2: job });
    expect(await outcomeOf(nodes)).toBe('violated');
  });

  test('keeps it if it stops in time', async () => {
    using nodes = withActs();
    await elect(nodes);
    nodes.start('partition', 'n1');
    await nodes.log('n1', 'lost the lock');
    await nodes.log('n2', 'got the lock');
    await nodes.repeat(2, { n2: job });
    expect(await outcomeOf(nodes)).toBe('held');
  });

  test('is not accused of lines that waited in a buffer', async () => {
    using nodes = withActs();
    await nodes.log('n1', 'got the lock 1', job, job);
    await nodes.wait(5);
    await nodes.log('n2', 'got the lock 2', job, job);
    await nodes.wait(4);
    await nodes.log('n1', job, job, job, 'lost the lock');
    await nodes.wait(1);
    await nodes.log('n2', job, job);
    expect(await outcomeOf(nodes)).toBe('partly judged');
  });

  test('is not accused of one act that was under way', async () => {
    using nodes = withActs();
    await elect(nodes);
    await nodes.log('n2', 'got the lock');
    await nodes.repeat(3, { n1: 'renewal failed', n2: job });
    await nodes.log('n1', job, 'lost the lock');
    expect(await outcomeOf(nodes)).toBe('partly judged');
  });
});

describe('a paused holder', () => {
  async function wake(nodes: RuledNodes, lateSeconds: number): Promise<void> {
    await elect(nodes);
    nodes.start('pause', 'n1');
    await nodes.wait(2);
    await nodes.log('n2', 'got the lock');
    await nodes.repeat(2, { n2: job });
    nodes.stop('pause');
    await nodes.repeat(lateSeconds, { n1: job, n2: job });
  }

  test('may act late, which the result says', async () => {
    using nodes = withActs();
    await wake(nodes, 5);
    const result = await nodes.result();
    expect(judgedInvariant(result).outcome).toBe('partly judged');
    expect(result.summary).toContain('no lease prevents under the fault pause');
  });

  test('must notice its loss in the end', async () => {
    using nodes = withActs();
    await wake(nodes, 63);
    expect(await outcomeOf(nodes)).toBe('violated');
  });

  test('is no excuse for another holder', async () => {
    using nodes = withActs();
    await elect(nodes);
    nodes.start('pause', 'n3');
    await nodes.log('n2', 'got the lock');
    await nodes.repeat(2, { n1: job, n2: job });
    expect(await outcomeOf(nodes)).toBe('violated');
  });
});

test('two nodes may not get the same generation', async () => {
  using nodes = withActs();
  await nodes.log('n1', 'got the lock 7');
  await nodes.log('n2', 'got the lock 7');
  expect((await nodes.result()).summary).toBe('two holders: n1 and n2 both had generation 7');
});

describe('with only acquisitions and releases', () => {
  test.each([
    ['a late release of a node that flushes', 'renewal failed', 'violated'],
    ['a late release that may have waited in a buffer', undefined, 'undecided'],
  ])('judges %s', async (_title, chatter, outcome) => {
    using nodes = withoutActs();
    await nodes.log('n1', 'got the lock 1');
    await nodes.wait(5);
    await nodes.log('n2', 'got the lock 2');
    await nodes.repeat(5, chatter === undefined ? {} : { n1: chatter });
    await nodes.log('n1', 'lost the lock');
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test('passes a release that comes just after the takeover', async () => {
    using nodes = withoutActs();
    await nodes.log('n1', 'got the lock 1');
    await nodes.wait(5);
    await nodes.log('n2', 'got the lock 2');
    await nodes.log('n1', 'lost the lock');
    expect(await outcomeOf(nodes)).toBe('held');
  });
});

test('a holder that falls silent in a fault is awaited once, and the result names it', async () => {
  using nodes = withActs();
  await elect(nodes);
  nodes.start('partition', 'n1');
  await nodes.log('n2', 'got the lock');
  await nodes.repeat(3, { n2: job });
  await nodes.wait(5);
  nodes.stop('partition');
  expect(await nodes.settle()).toBe(90);
  expect(await nodes.settle()).toBe(0);
  expect(await outcomeOf(nodes)).toBe('partly judged');
  expect((await nodes.result()).summary).toContain('n2 neither acted nor released the lock for 9');
});

describe('after the crash of the holder', () => {
  test('an election must get another', async () => {
    using nodes = withActs();
    await elect(nodes);
    await nodes.crash('n1');
    expect(await nodes.settle()).toBe(90);
    expect(await nodes.result()).toMatchObject({
      verdict: { verdict: 'invalid' },
      findings: [{ kind: 'liveness', summary: expect.stringContaining('no node followed n1') }],
    });
    expect(await nodes.settle()).toBe(0);
  });

  test('a successor ends the wait, but proves nothing about two holders', async () => {
    using nodes = withActs();
    await elect(nodes);
    await nodes.crash('n1');
    await nodes.log('n2', 'got the lock');
    expect(await nodes.settle()).toBe(0);
    expect(await outcomeOf(nodes)).toBe('not judged');
  });

  test('a lock that is taken on demand may stay free', async () => {
    using nodes = withActs();
    await nodes.log('n2', 'got the lock', job, 'lost the lock');
    await elect(nodes);
    await nodes.crash('n1');
    expect(await nodes.settle()).toBe(0);
  });
});
