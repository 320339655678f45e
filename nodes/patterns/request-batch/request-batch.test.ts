import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import type { RequestId } from '../idempotent-receiver/idempotent-receiver.ts';
import { requestBatchBugs } from './bugs.ts';
import {
  requestBatch,
  type ItemResult,
  type MakeRequestBatch,
  type SentBatch,
} from './request-batch.ts';

const answered = (reply: string): ItemResult<string> => ({ kind: 'answered', reply });
const refused: ItemResult<string> = { kind: 'refused', code: 'queue-full' };

interface Settings {
  readonly lingerMs?: number;
  readonly part?: MakeRequestBatch;
}

/** Batches of at most three, the batches that were sent, and the result of each request. */
function batchesOfThree({ lingerMs = 0, part = requestBatch }: Settings = {}) {
  const { env, simulation } = simulatedNode();
  const connection = { hasRoom: true, isOpen: true };
  const sent: string[][] = [];
  const batches: SentBatch<string>[] = [];
  const results: string[] = [];
  const requests = part<RequestId, string>(env(), {
    itemsMax: 3,
    lingerMs,
    hasRoom: () => connection.hasRoom,
    send(items, batch) {
      if (!connection.isOpen) return false;
      sent.push(items.map(({ client }) => client));
      batches.push(batch);
      return true;
    },
  });
  const add = (...clients: readonly string[]): void => {
    for (const client of clients)
      requests.add({ client, number: 1 }, (result) =>
        results.push(`${client}: ${result.kind === 'answered' ? result.reply : result.code}`),
      );
  };
  return { requests, add, sent, batches, results, connection, simulation };
}

describe('a request batch', () => {
  test('without lingering, a request is sent at once if the connection has room', () => {
    const { add, sent } = batchesOfThree();
    add('a', 'b');
    expect(sent).toEqual([['a'], ['b']]);
  });

  test('requests gather while the connection has no room, up to the size of a batch', () => {
    const { add, sent, batches, connection } = batchesOfThree();
    add('a');
    connection.hasRoom = false;
    add('b', 'c', 'd', 'e');
    expect(sent).toEqual([['a']]);
    connection.hasRoom = true;
    batches[0]!.receive([answered('1')]);
    expect(sent).toEqual([['a'], ['b', 'c', 'd'], ['e']]);
  });

  test('a batch is sent when its first request has lingered', async () => {
    const { add, sent, simulation } = batchesOfThree({ lingerMs: 10 });
    add('a');
    await simulation.run(9);
    add('b');
    expect(sent).toEqual([]);
    await simulation.run(2);
    expect(sent).toEqual([['a', 'b']]);
  });

  test('or when it is full, whichever comes first', async () => {
    const { add, sent, simulation } = batchesOfThree({ lingerMs: 10 });
    add('a', 'b', 'c');
    expect(sent).toEqual([['a', 'b', 'c']]);
    add('d');
    await simulation.run(9);
    expect(sent).toHaveLength(1);
    await simulation.run(2);
    expect(sent).toEqual([['a', 'b', 'c'], ['d']]);
  });

  test('each request gets its own result', () => {
    const { add, batches, results } = batchesOfThree({ lingerMs: 10 });
    add('a', 'b', 'c');
    batches[0]!.receive([answered('1'), refused, answered('3')]);
    expect(results).toEqual(['a: 1', 'b: queue-full', 'c: 3']);
  });

  test('requests are refused if the connection is closed, and results nothing if it is lost', () => {
    const { add, batches, results, connection } = batchesOfThree();
    add('a');
    batches[0]!.lost();
    connection.isOpen = false;
    add('b');
    expect(results).toEqual(['b: leader-unreachable']);
  });

  test('what is cleared is not sent later', async () => {
    const { requests, add, sent, simulation } = batchesOfThree({ lingerMs: 10 });
    add('a');
    requests.clear();
    await simulation.run(20);
    expect(sent).toEqual([]);
  });
});

describe('planted bugs of a request batch', () => {
  const planted = (name: keyof typeof requestBatchBugs) => {
    const batch = batchesOfThree({ lingerMs: 10, part: requestBatchBugs[name].part });
    batch.add('a', 'b', 'c');
    return batch;
  };

  test('answers-shifted-on-partial-failure gives a refused request the reply to another', () => {
    const { batches, results } = planted('answers-shifted-on-partial-failure');
    batches[0]!.receive([answered('1'), refused, answered('3')]);
    expect(results).toEqual(['a: 1', 'b: 3', 'c: queue-full']);
  });

  test('retry-whole-batch sends a late batch again under new names', () => {
    const { batches, sent } = planted('retry-whole-batch');
    batches[0]!.lost();
    expect(sent[1]).toEqual(['a/again', 'b/again', 'c/again']);
  });

  test('one-error-resets-all does so after one refusal, but not without any', () => {
    const { batches, sent } = planted('one-error-resets-all');
    batches[0]!.receive([answered('1'), refused, answered('3')]);
    expect(sent[1]).toEqual(['a/again', 'b/again', 'c/again']);
    batches[1]!.receive([answered('1'), answered('2'), answered('3')]);
    expect(sent).toHaveLength(2);
  });
});
