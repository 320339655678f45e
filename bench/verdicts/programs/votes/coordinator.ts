/** The coordinator of two-phase commit. A transaction that it does not know has been aborted. */
import { call } from '../holders/call.ts';
import { openJournal } from '../shared/journal.ts';
import { serve } from '../shared/serve.ts';
import type { Outcome } from './participant.ts';

const participants = ['store-1', 'store-2'];
const journal = openJournal<number>();
const committed = new Set(journal.records);
const running = new Set<number>();

const sendAll = (request: object): Promise<PromiseSettledResult<unknown>[]> =>
  Promise.allSettled(participants.map((node) => call(node, '/', request)));

const outcomeOf = (transaction: number): Outcome =>
  committed.has(transaction) ? 'committed' : 'aborted';

async function run(transaction: number): Promise<Outcome> {
  running.add(transaction);
  const votes = await sendAll({ transaction });
  if (votes.every(({ status }) => status === 'fulfilled')) {
    journal.append(transaction);
    committed.add(transaction);
  }
  running.delete(transaction);
  await sendAll({ transaction, outcome: outcomeOf(transaction) });
  return outcomeOf(transaction);
}

serve<{ readonly id?: number; readonly ask: number }>(
  ({ id, ask }, reply) => {
    if (id === undefined) return reply(200, running.has(ask) ? null : outcomeOf(ask));
    void run(id).then((outcome) => reply(outcome === 'committed' ? 200 : 503, outcome));
  },
  () => [...committed],
);
