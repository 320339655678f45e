/** Keeps concurrent values side by side. A write replaces those up to the counter that it read. */
import { openJournal } from '../shared/journal.ts';
import { serve } from '../shared/serve.ts';

interface Write {
  readonly key: string;
  readonly value: number;
  readonly context: number | null;
  readonly counter: number;
}

const journal = openJournal<Write>();
const siblings = new Map<string, Write[]>();

function apply(write: Write): void {
  const kept = (siblings.get(write.key) ?? []).filter(
    (each) => each.counter > (write.context ?? 0),
  );
  siblings.set(write.key, [...kept, write]);
}
journal.records.forEach(apply);
let counter = process.env['BUG'] === 'resets-counter' ? 0 : (journal.records.at(-1)?.counter ?? 0);

serve<Partial<Write> & Pick<Write, 'key'>>(({ key, value, context = null }, reply) => {
  const writes = siblings.get(key) ?? [];
  if (value === undefined) {
    const newest = Math.max(0, ...writes.map((each) => each.counter));
    return reply(200, { values: writes.map((each) => each.value), context: newest });
  }
  const write = { key, value, context, counter: ++counter };
  journal.append(write);
  apply(write);
  console.log(`wrote ${key} as ${counter}`);
  reply(200, null);
});
