import { describe, expect, test } from 'vitest';
import { readEveryKey } from '../../../workloads/objects.ts';
import type { Entry } from '../../core/history/entry.ts';
import { nodeIds } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import { fail, ok } from '../../core/seams/client.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import { simulate } from '../../core/generator/simulate.ts';
import { readUntilConverged } from './convergence-reads.ts';
import { VirtualClock } from '../interpreter/virtual-clock.fixture.ts';

const nodes = nodeIds(3);

/** Reads two keys; node n3 has an old value of the second one until it catches up. */
async function read({
  caughtUpSeconds = 0,
  threads = 3,
  boundSeconds = 20,
  nemeses = [] as string[],
  silentUntilSeconds = 0,
} = {}) {
  const clock = new VirtualClock();
  const asked: Entry[][] = [];
  const random = seededRandom('final');
  const reading = readUntilConverged({
    clock,
    nodes: nodes.length,
    threads,
    boundSeconds,
    anyOrder: undefined,
    retriesSilent: true,
    keys: ['a', 'b'],
    finalReads: (keys) => readEveryKey(random, keys),
    async run(generator, offset) {
      const nodeOf = (thread: unknown) => nodes[(Number(thread) + offset) % nodes.length]!;
      const isOld = clock.now() < caughtUpSeconds * nsPerSecond;
      const isSilent = clock.now() < silentUntilSeconds * nsPerSecond;
      const { history } = simulate({
        generator,
        clientThreads: threads,
        nemeses,
        respond: ({ key, thread }) => ({
          latencyNs: nsPerMs,
          completion:
            isSilent && nodeOf(thread) === 'n1'
              ? fail('timeout')
              : ok(isOld && key === 'b' && nodeOf(thread) === 'n3' ? 'old' : 'new'),
        }),
      });
      const base = asked.flat().length;
      const entries = history.entries.map((entry) =>
        Object.assign({}, entry, {
          index: base + entry.index,
          timeNs: clock.now() + entry.timeNs,
          node: nodeOf(entry.process),
        }),
      );
      asked.push(entries);
      return entries;
    },
    signal: new AbortController().signal,
  });
  await clock.until(reading);
  const questions = asked.map((entries) =>
    [...new Set(entries.map(({ node, key }) => `${node} ${key}`))].toSorted(),
  );
  return { questions, seconds: clock.now() / nsPerSecond };
}

const everything = ['n1 a', 'n1 b', 'n2 a', 'n2 b', 'n3 a', 'n3 b'];

describe('final reads at every node', () => {
  test('ask each node for each key, once where they agree', async () => {
    const { questions, seconds } = await read();
    expect(questions).toEqual([everything]);
    expect(seconds).toBe(0);
  });

  test('are made once more, and only once, if a node has answered none', async () => {
    for (const silentUntilSeconds of [0.1, 100])
      expect((await read({ silentUntilSeconds })).questions).toEqual([everything, everything]);
  });

  test('go round where there are fewer clients than nodes', async () => {
    const { questions } = await read({ threads: 2 });
    expect(questions).toHaveLength(2);
    expect(questions.flat().toSorted()).toEqual(everything);
  });

  test('leave nemeses alone, also where there are fewer clients than nodes', async () => {
    const { questions } = await read({ threads: 1, nemeses: ['partition'] });
    expect(questions.flat().toSorted()).toEqual(everything);
  });

  test('ask again for what nodes do not agree on, until they do', async () => {
    const { questions, seconds } = await read({ caughtUpSeconds: 3 });
    expect(questions.length).toBeGreaterThan(2);
    expect(questions.at(-1)).toEqual(['n1 b', 'n2 b', 'n3 b']);
    expect(seconds).toBeGreaterThanOrEqual(3);
    expect(seconds).toBeLessThan(8);
  });

  test('end at the bound where they never do', async () => {
    const { questions, seconds } = await read({ caughtUpSeconds: Number.POSITIVE_INFINITY });
    expect(seconds).toBe(20);
    expect(questions.length).toBeLessThan(15);
  });
});
