import { expect, test } from 'vitest';
import { simulatedNode } from '../../src/simulator/simulated-node.fixture.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import { ask } from './ask.ts';

function waitingList(sizeMax = 10) {
  const { env, simulation } = simulatedNode();
  const options = { expiryMs: 1000, sizeMax, done: '' };
  return { waiting: requestWaitingList<number, string>(env(), options), simulation };
}

test('resolves with the reply to its own request', async () => {
  const { waiting } = waitingList();
  const answers = [1, 2].map((id) => ask(waiting, id, () => true));
  waiting.complete(2, 'second');
  waiting.complete(1, 'first');
  expect(await Promise.all(answers)).toEqual(['first', 'second']);
});

test('resolves with undefined when no reply comes in time', async () => {
  const { waiting, simulation } = waitingList();
  const answer = ask(waiting, 1, () => true);
  await simulation.run(1001);
  waiting.complete(1, 'late');
  expect(await answer).toBeUndefined();
});

test('does not wait for a reply if nothing was sent', async () => {
  const { waiting } = waitingList();
  expect(await ask(waiting, 1, () => false)).toBeUndefined();
  expect(waiting.size()).toBe(0);
});

test('sends nothing if the list is full', async () => {
  const { waiting } = waitingList(1);
  const sent: number[] = [];
  const send = (id: number) => () => sent.push(id) > 0;
  const first = ask(waiting, 1, send(1));
  expect(await ask(waiting, 2, send(2))).toBeUndefined();
  waiting.complete(1, 'yes');
  expect(await first).toBe('yes');
  expect(sent).toEqual([1]);
});
