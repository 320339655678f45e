import { expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { type Client, type Completion, fail, info, ok } from '../../core/seams/client.ts';
import type { DuplicateMode } from '../../core/seams/nemesis.ts';
import { duplicatesOf } from './duplicates.ts';

const nodes = ['api-1', 'api-2'] as NodeId[];

/** The first of 20 actions that is sent twice, with the order of its requests and replies. */
async function duplicated(modes: DuplicateMode[], answers = [ok(), ok()], f = 'pay') {
  let events: string[] = [];
  let open = 0;
  const clientAt = (node: NodeId, answer: Completion): Client => ({
    node,
    async invoke() {
      events.push(`send ${node}`);
      await new Promise(setImmediate);
      events.push('reply');
      if (answer.type !== 'ok') throw answer;
      return answer;
    },
    requests: () => ['POST /pay'],
    close: async () => void (open -= 1),
  });
  const duplicates = duplicatesOf('1', ['pay'], nodes);
  const client = duplicates.wrap(clientAt(nodes[0]!, answers[0]!), async (node) => {
    open += 1;
    return clientAt(node, answers[1]!);
  });
  duplicates.duplicateRequests(modes);
  for (let id = 1; id <= 20; id++) {
    events = [];
    const signal = new AbortController().signal;
    const completion = await client.invoke({ f, value: id }, signal).catch(() => undefined);
    if (duplicates.requestsDuplicated() > 0)
      return { type: completion?.type, events: events.join(), requests: client.requests!(), open };
  }
  return undefined;
}

test.each([
  ['together', /^send api-1,send api-1,reply,reply$/, /^again at once at api-1: POST/],
  ['elsewhere', /^send api-1,send api-2,reply,reply$/, /^again at once at api-2: POST/],
  ['later', /^send api-1,reply,send api-.,reply$/, /^again afterwards at api-.: POST/],
] as const)('%s', async (mode, events, again) => {
  expect(await duplicated([mode])).toEqual({
    type: 'ok',
    events: expect.stringMatching(events),
    requests: ['POST /pay', expect.stringMatching(again)],
    open: 0,
  });
});

test.each([
  [[fail('409'), ok()], 'ok'],
  [[ok(), info('500')], 'ok'],
  [[fail('409'), info('500')], 'info'],
  [[fail('409'), fail('409')], 'fail'],
])('an action has failed only if both requests have: %#', async (answers, type) => {
  expect(await duplicated(['together'], answers)).toMatchObject({ type });
});

test('nothing is repeated without a fault, or if it is not idempotent', async () => {
  expect(await duplicated([])).toBeUndefined();
  expect(await duplicated(['together'], [ok(), ok()], 'refund')).toBeUndefined();
});
