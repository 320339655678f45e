import { describe, expect, test } from 'vitest';
import { type Entry, nemesisProcess } from '../src/core/history/entry.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import { lostRepliesIn } from '../src/core/faults/lost-replies.ts';
import { nsPerSecond, sleep } from '../src/core/time.ts';
import { familiesOf } from '../src/run/plan/families.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { firstFaults } from './drawn.fixture.ts';
import { lostReply } from './lost-reply.ts';
import { slowLink } from './slow-link.ts';

const order = nodeIds(3);
const start = (target: string) => ({
  f: 'start',
  value: { mode: 'reset', share: 1, target, order },
});
const losingCluster = () => simulatedCluster({ needs: lostReply.needs });

describe('a fault', () => {
  test('takes effect once a reply is lost, and its healing lists the replies', async () => {
    await using cluster = await losingCluster();
    const { measure } = await lostReply.apply(start('peers'), cluster);
    await sleep(cluster.clock, nsPerSecond);
    expect(await measure!()).toEqual({ hit: true });
    const { evidence } = await lostReply.heal(cluster);
    const stop = { process: nemesisProcess('lost-reply'), type: 'ok', value: { evidence } };
    const lost = lostRepliesIn([stop as Entry]);
    expect(lost).not.toEqual([]);
    expect(evidence).toMatchObject({ lost: lost.length });
    await sleep(cluster.clock, nsPerSecond);
    expect((await lostReply.heal(cluster)).evidence).toEqual({ lost: 0, lostReplies: [] });
  });

  test('starts without delay, unless it has to find the leader', async () => {
    await using cluster = await losingCluster();
    const beforeNs = cluster.clock.now();
    await lostReply.apply(start('clients'), cluster);
    expect(cluster.clock.now()).toBe(beforeNs);
    expect((await lostReply.apply(start('leader'), cluster)).evidence).toMatchObject({
      hitsLeader: true,
    });
  });

  test('has no effect on probes and status requests', async () => {
    await using cluster = await losingCluster();
    const { measure } = await lostReply.apply(start('clients'), cluster);
    expect(await slowLink.heal(cluster)).toMatchObject({
      evidence: { probes: { 'open/open': 9 } },
    });
    expect(await cluster.nodes.areSettled()).toBe(true);
    expect(await measure!()).toMatchObject({ hit: false });
  });
});

describe('the faults that are drawn', () => {
  const drawn = (field: 'mode' | 'target', options = {}): string[] =>
    [1, 2, 3, 4].flatMap((seed) =>
      firstFaults(lostReply, seed, options).map(
        (fault) => (fault as Record<string, string>)[field]!,
      ),
    );

  test('begin with resets on all links, and are mostly like that', () => {
    expect(firstFaults(lostReply, 1)[0]).toMatchObject({ mode: 'reset', target: 'all' });
    for (const [field, usual] of [['mode', 'reset'] as const, ['target', 'all'] as const]) {
      const share = drawn(field).filter((each) => each === usual).length / drawn(field).length;
      expect(share).toSatisfy((value: number) => value > 0.5 && value < 1);
    }
  });

  test('keep to the options', () => {
    expect(new Set(drawn('mode', { 'lost-reply.mode': 'hang' }))).toEqual(new Set(['hang']));
    expect(new Set(drawn('target', { 'lost-reply.target': 'n2' }))).toEqual(new Set(['one']));
    expect(() => drawn('mode', { 'lost-reply.mode': 'drop' })).toThrow('drop is not known');
  });
});

test("`all` has it for servers, and not for dsp's own systems", () => {
  expect(familiesOf('sim', 'server')).toContain('lost-reply');
  expect(familiesOf('sim', 'program')).not.toContain('lost-reply');
});

test('a damaged list in a history gives no replies', () => {
  const entries = [null, { lostReplies: 3 }, { lostReplies: [null, { atNs: 'x' }] }].map(
    (evidence) => ({ process: nemesisProcess('lost-reply'), type: 'ok', value: { evidence } }),
  );
  expect(lostRepliesIn(entries as Entry[])).toEqual([]);
});
