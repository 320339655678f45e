/** A participant of two-phase commit. It asks the coordinator about votes that are still open. */
import { setTimeout as sleep } from 'node:timers/promises';
import { call } from '../holders/call.ts';
import { openJournal } from '../shared/journal.ts';
import { serve } from '../shared/serve.ts';

export type Outcome = 'committed' | 'aborted';

interface Record {
  readonly transaction: number;
  readonly outcome?: Outcome;
}

const journal = openJournal<Record>();
const open = new Set<number>();
const ended = new Set<number>();

function apply({ transaction, outcome }: Record): void {
  if (outcome === undefined) return void open.add(transaction);
  open.delete(transaction);
  ended.add(transaction);
}
journal.records.forEach(apply);

function store(record: Record): void {
  const { transaction, outcome } = record;
  if (ended.has(transaction) || open.has(transaction) === (outcome === undefined)) return;
  if (outcome !== undefined || process.env['BUG'] !== 'forgets-vote') journal.append(record);
  apply(record);
  console.log(`transaction ${transaction}: ${outcome ?? 'voted yes'}`);
}

serve<Record>((record, reply) => {
  store(record);
  reply(200, null);
});

for (; ; await sleep(1000))
  for (const transaction of open) {
    const outcome = await call<Outcome | null>('coordinator', '/', { ask: transaction }).catch(
      () => undefined,
    );
    if (outcome === undefined) break;
    if (outcome !== null) store({ transaction, outcome });
  }
