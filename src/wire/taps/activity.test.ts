import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { Activity } from './activity.ts';
import { updateSubscriptions } from './consumers.ts';
import { pg, postgresLogin } from './readers.fixture.ts';
import { tapWith } from './tap.fixture.ts';

const statement = fc.oneof(
  { weight: 20, arbitrary: fc.constant('SELECT n FROM t WHERE id = #') },
  fc.constantFrom('UPDATE t SET n = #', 'SELECT # FROM t FOR UPDATE'),
);

test('an idle transaction shows its first statement that took locks, or else its latest', async () => {
  const transactions = fc.array(fc.array(statement, { maxLength: 60, size: 'max' }), {
    maxLength: 3,
  });
  const property = fc.property(transactions, (all) => {
    const activity = new Activity();
    const { tap } = tapWith([]);
    tap.observer = activity;
    const exchange = (request: string, reply: string): void => {
      tap.deliver(tap.fromSender(Buffer.from(request, 'latin1')));
      tap.fromReceiver(Buffer.from(reply, 'latin1'));
    };
    const run = (sql: string, status: string): void =>
      exchange(pg('Q', `${sql}\0`), pg('C', 'OK\0') + pg('Z', status));
    const idle = () => activity.view([tap])[0]!.idleTransactions;
    for (const [request, reply] of postgresLogin) exchange(request, reply);
    for (const templates of all) {
      const texts = ['BEGIN', ...templates.map((text, i) => text.replace('#', String(i)))];
      for (const text of texts) run(text, 'T');
      const locking = texts.find((text) => text.includes('UPDATE'));
      expect(idle()).toMatchObject([
        { text: locking ?? texts.at(-1), hasLocks: locking !== undefined },
      ]);
      run('COMMIT', 'I');
      expect(idle()).toEqual([]);
    }
  });
  await fc.assert(property, { numRuns: scaled(400) });
});

test.each([
  ['SELECT 1', ['LISTEN jobs']],
  ['/* a */ listen mail', ['LISTEN jobs', 'LISTEN mail']],
  ['PSUBSCRIBE a', ['LISTEN jobs', 'PSUBSCRIBE a']],
  ['SELECT 1; UNLISTEN *', []],
  ['discard all', []],
  ['RESET', []],
])('after LISTEN jobs, %s leaves the subscriptions %j', (text, expected) => {
  const subscriptions = new Set(['LISTEN jobs']);
  updateSubscriptions(subscriptions, { text });
  expect([...subscriptions]).toEqual(expected);
});
