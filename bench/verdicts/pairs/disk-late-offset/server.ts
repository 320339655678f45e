/** A store of registers with group commit: one sync serves all requests that wait for it. */
import { appendFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { Value } from 'dsp-harness';
import { openJournal } from '../../programs/shared/journal.ts';
import type { Write } from '../../programs/shared/registers.ts';
import { serve } from '../../programs/shared/serve.ts';

const readsOffsetLate = process.env['BUG'] === 'late-offset';
const values = new Map(openJournal<Write>().records);
const log = await open(join(process.env['DATA']!, 'journal'), 'a');
let written = 0;
let durable = 0;
let syncing: Promise<void> | undefined;

async function sync(): Promise<void> {
  const covered = written;
  await log.datasync();
  durable = readsOffsetLate ? written : covered;
  syncing = undefined;
}

async function untilDurable(offset: number): Promise<void> {
  if (durable >= offset) return;
  await (syncing ??= sync());
  await untilDurable(offset);
}

function apply(key: string, from?: Value, value?: Value): Value | boolean | null {
  const current = values.get(key) ?? null;
  if (value === undefined) return current;
  if (from !== undefined && from !== current) return false;
  appendFileSync(log.fd, `${JSON.stringify([key, value])}\n`);
  written += 1;
  values.set(key, value);
  return true;
}

serve<{ key: string; from?: Value; value?: Value }>(({ key, from, value }, reply) => {
  const result = apply(key, from, value);
  // A read waits too, because it may have seen a write that is not durable yet.
  void untilDurable(written).then(() => reply(200, result));
});
