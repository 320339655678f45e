/** A durable queue of jobs. Adding or completing a job a second time has no effect. */
import { openJournal } from '../../programs/shared/journal.ts';
import { serve } from '../../programs/shared/serve.ts';

interface Change {
  readonly type: 'add' | 'complete';
  readonly ids: readonly number[];
}

export type QueueRequest =
  | Change
  | { readonly type: 'list-waiting' }
  | { readonly type: 'list-done' };

const journal = openJournal<Change>();
const added = new Set<number>();
const done = new Set<number>();

function apply({ type, ids }: Change): void {
  const jobs = type === 'add' ? added : done;
  for (const id of ids) jobs.add(id);
}

for (const change of journal.records) apply(change);

serve<QueueRequest>((request, reply) => {
  if (request.type === 'list-waiting') return reply(200, [...added.difference(done)]);
  if (request.type === 'list-done') return reply(200, [...done]);
  journal.append(request);
  apply(request);
  return reply(200, {});
});
