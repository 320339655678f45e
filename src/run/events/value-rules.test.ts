import { describe, expect, test } from 'vitest';
import type { EventRule } from '../../core/model/event-rules.ts';
import { judgedInvariant } from '../../report/text/pattern-results.ts';
import { RuledNodes } from './rules.fixture.ts';

const events = {
  promised: { log: /slot (?<slot>\w+): promised (?<ballot>\w+)/ },
  voted: { log: /voted for (?<tx>\d+)/ },
  ended: { log: /(?<outcome>committed|aborted) (?<tx>\d+)/ },
};
const nodesWith = (rule: EventRule) => new RuledNodes(events, rule);
const outcomeOf = async (nodes: RuledNodes) => judgedInvariant(await nodes.result()).outcome;

describe('never decreases', () => {
  const rule = { neverDecreases: 'ballot', in: 'promised', by: ['node', 'slot'] };

  test.each([
    [['slot a: promised 9', 'slot a: promised 10', 'slot a: promised 10'], 'held'],
    [['slot a: promised 10', 'slot b: promised 9'], 'not judged'],
    [['slot a: promised 10', 'slot a: promised 9'], 'violated'],
    [['slot a: promised 9007199254740993', 'slot a: promised 9007199254740992'], 'violated'],
  ])('judges %j as %s', async (lines, outcome) => {
    using nodes = nodesWith(rule);
    await nodes.log('n1', ...lines);
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test.each([
    ['had the time to store it', 2, undefined, 'violated'],
    ['crashed just after its line', 0.2, undefined, 'partly judged'],
    ['waited for a slow disk', 2, 'slow-disk', 'partly judged'],
  ])('judges a value that a node forgot, if it %s', async (_title, seconds, fault, outcome) => {
    using nodes = nodesWith(rule);
    if (fault) nodes.start(fault, 'n1');
    await nodes.log('n1', 'slot a: promised 10');
    await nodes.wait(seconds);
    await nodes.crash('n1');
    await nodes.log('n1', 'slot a: promised 9');
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test('holds a node to an older value, if a crash excuses its last', async () => {
    using nodes = nodesWith(rule);
    for (let ballot = 1; ballot <= 300; ballot++)
      await nodes.log('n1', `slot a: promised ${ballot}`);
    await nodes.crash('n1');
    await nodes.log('n1', 'slot a: promised 200');
    expect((await nodes.result()).summary).toMatch(
      /^ballot went back for slot a: n1 logged promised with ballot 2[678]\d, and after a restart promised with 200$/,
    );
  });

  test('lets each process begin anew, if the rule is by process', async () => {
    using nodes = nodesWith({ ...rule, by: 'process' });
    await nodes.log('n1', 'slot a: promised 9', 'slot a: promised 10');
    await nodes.wait(2);
    await nodes.crash('n1');
    await nodes.log('n1', 'slot a: promised 1');
    expect(await outcomeOf(nodes)).toBe('held');
  });

  test.each([
    ['written later', 'idle', 'violated'],
    ['that may have waited in a buffer', undefined, 'held'],
  ])("compares a key with another node's line %s", async (_title, chatter, outcome) => {
    using nodes = nodesWith({ ...rule, by: 'slot' });
    await nodes.log('n1', 'slot a: promised 10');
    await nodes.repeat(3, chatter === undefined ? {} : { n2: chatter });
    await nodes.log('n2', 'slot a: promised 9');
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test('a value that is no number must be fixed', async () => {
    using nodes = nodesWith(rule);
    await nodes.log('n1', 'slot a: promised ten');
    expect(nodes.recorder.problems()).toMatchObject([
      { mustBeFixed: true, summary: expect.stringContaining('ballot of promised is not a number') },
    ]);
  });

  test('a rule that had no data names the nearest line', async () => {
    using nodes = nodesWith(rule);
    await nodes.log('n2', 'a slot is free', 'slot=a promised=10', 'started');
    expect(await nodes.result()).toMatchObject({
      notApplicable: true,
      findings: [
        {
          type: 'not-tested',
          summary:
            'rule mine: no line matched promised; nearest is nodes/n2/stderr.log:2: slot=a promised=10',
        },
      ],
    });
  });
});

describe('never changes', () => {
  const rule = { neverChanges: 'outcome', in: 'ended', by: 'tx' };

  test.each([
    ['committed 1', 'held'],
    ['aborted 1', 'violated'],
    ['aborted 2', 'not judged'],
  ])('judges "committed 1" and "%s" at two nodes as %s', async (line, outcome) => {
    using nodes = nodesWith(rule);
    await nodes.log('n1', 'committed 1');
    await nodes.log('n2', line);
    expect(await outcomeOf(nodes)).toBe(outcome);
  });

  test.each([
    [2, 'violated'],
    [0.2, 'partly judged'],
  ])('judges a decision %d s before a crash as %s', async (seconds, outcome) => {
    using nodes = nodesWith(rule);
    await nodes.log('n1', 'committed 1');
    await nodes.wait(seconds);
    await nodes.crash('n1');
    await nodes.log('n1', 'aborted 1');
    expect(await outcomeOf(nodes)).toBe(outcome);
  });
});

describe('every A gets a B', () => {
  const rule = { every: 'voted', gets: 'ended', by: ['node', 'tx'] };

  async function voteAfterOthers(nodes: RuledNodes): Promise<void> {
    await nodes.log('n1', 'voted for 1');
    await nodes.wait(0.5);
    await nodes.log('n1', 'committed 1', 'voted for 2');
  }

  test('a vote that ends after a restart passes', async () => {
    using nodes = nodesWith(rule);
    await voteAfterOthers(nodes);
    await nodes.wait(2);
    await nodes.crash('n1');
    await nodes.log('n1', 'aborted 2');
    expect([await nodes.settle(), await outcomeOf(nodes)]).toEqual([0, 'held']);
  });

  test('a vote that an idle node forgets in a crash is a violation', async () => {
    using nodes = nodesWith(rule);
    await voteAfterOthers(nodes);
    await nodes.wait(2);
    await nodes.crash('n1');
    await nodes.log('n2', 'committed 2');
    expect(await nodes.settle()).toBe(90);
    expect((await nodes.result()).summary).toBe(
      'voted at n1 for tx 2 got no ended within 90.0 s without a fault',
    );
  });

  test('a busy node may have ended it without a line, so nothing waits', async () => {
    using nodes = nodesWith(rule);
    await voteAfterOthers(nodes);
    await nodes.crash('n1');
    expect([await nodes.settle(), await outcomeOf(nodes)]).toEqual([0, 'partly judged']);
  });

  test('a full buffer may still hold the line', async () => {
    using nodes = nodesWith(rule);
    await nodes.log('n1', 'x'.repeat(4096), 'voted for 1', 'committed 1', 'voted for 2');
    await nodes.settle();
    expect(await outcomeOf(nodes)).toBe('undecided');
  });

  test("another node's line may come first", async () => {
    using nodes = nodesWith({ ...rule, by: 'tx' });
    await nodes.log('n2', 'committed 1');
    await nodes.log('n1', 'voted for 1');
    expect([await nodes.settle(), await outcomeOf(nodes)]).toEqual([0, 'held']);
  });
});
