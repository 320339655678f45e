import { expect, test } from 'vitest';
import { actionsIn } from '../../core/history/performed-actions.ts';
import { eachEntry } from '../../core/history/entry-columns.ts';
import type { Exchange } from '../../core/model/exchange.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import { deposit, inputOf, lostReplies, sql } from './action-story.fixture.ts';
import { faultHitsIn } from './fault-hits.ts';
import { faultAsSeenBy, withOwners } from './reply-owners.ts';
import { statementsOf } from './wire/statement.ts';

const insert = 'INSERT INTO deposits (id) VALUES ($1)';

/** The run's first fault, as deposit 17 on key 3 sees it. */
function seenBy17(input: StoryInput, log: readonly Exchange[]) {
  const actions = actionsIn(eachEntry(input.history));
  const [hit] = withOwners(faultHitsIn(input), actions, statementsOf(log));
  return faultAsSeenBy(hit!, [{ id: 17, key: 3 }]);
}

/** A lost reply to a transaction that sent `id`, while deposits 17 and 18 were running. */
function lostReply(id: number, keyOfOther: number) {
  const other = deposit(18, 'api-1', [103, 108]).map((row) =>
    Object.assign(row, { key: keyOfOther }),
  );
  const lost = lostReplies([105, 'api-1', 'db', 'COMMIT']);
  const input = inputOf([deposit(17, 'api-1', [100, 112]), other, lost]);
  return seenBy17(input, [
    sql(1, 103, 'BEGIN'),
    sql(1, 104, insert, { parameters: [`${id}`] }),
    sql(1, 104.5, 'COMMIT', { isReplyLost: true }),
  ]);
}

test('a lost reply belongs to the action whose id its transaction sent', () => {
  expect(lostReply(17, 4)).toMatchObject({ whose: 'own' });
});

test('the reply of another action is named only if that has the same key', () => {
  expect(lostReply(18, 4)).toBeUndefined();
  expect(lostReply(18, 3)!.text).toBe(
    'deposit 18, on the same key, lost the reply to COMMIT (lost-reply api-1 → db)',
  );
});

test('a number that is not the id of a running action leaves the doubt', () => {
  expect(lostReply(1999, 4)).toMatchObject({ connection: { owners: [] } });
});

test.each([
  [900, 'own'],
  [20_000, undefined],
])("a worker's lost reply at %i ms to the id of an ended action is: %s", (ms, whose) => {
  const input = inputOf([
    deposit(17, 'api-1', [100, 112]),
    lostReplies([ms, 'worker', 'db', 'INSERT']),
  ]);
  const lost = { from: 'worker', parameters: ['17'], isReplyLost: true } as const;
  expect(seenBy17(input, [sql(1, ms - 0.5, insert, lost)])!.whose).toBe(whose);
});
