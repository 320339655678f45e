/**
 * A store of registers on one node. Every two seconds it appends a checkpoint to its journal, and
 * rebuilds its index. Only log lines mark these moments: their calls to the disk are those of any
 * write.
 *
 * - `trusts-marker`: recovery starts at the last checkpoint's marker, even without its values.
 * - `installs-stale-index`: a slow rebuild overwrites the writes that no longer waited for it.
 */
import { write } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Value } from 'dsp-harness';
import { openJournal } from '../shared/journal.ts';
import type { Write } from '../shared/registers.ts';
import { serve } from '../shared/serve.ts';

interface Request {
  readonly key: string;
  readonly from?: Value;
  readonly value?: Value;
}

const bug = process.env['BUG'];
const maintenanceMs = 2000;
const rebuildWaitMsMax = 300;

const journal = openJournal<Write[] | 'checkpoint'>();
const start = bug === 'trusts-marker' ? journal.records.lastIndexOf('checkpoint') + 1 : 0;
let index = new Map(
  journal.records.slice(start).flatMap((record) => (record === 'checkpoint' ? [] : record)),
);
let version = 0;
/** Infinity during maintenance, because a second rebuild could undo the damage of a stalled one. */
let maintenanceDueMs = performance.now() + maintenanceMs;
let rebuilding = Promise.resolve();

function checkpoint(): void {
  journal.append('checkpoint');
  console.log(`writing checkpoint of ${index.size} keys`);
  journal.append([...index]);
}

async function rebuildIndex(): Promise<void> {
  const copiedVersion = version;
  const copy = new Map(index);
  // Another thread writes this line, so requests go on meanwhile.
  await promisify(write)(1, `installing rebuilt index at version ${version}\n`);
  if (version === copiedVersion || bug === 'installs-stale-index') index = copy;
  maintenanceDueMs = performance.now() + maintenanceMs;
}

function execute({ key, from, value }: Request): unknown {
  const current = index.get(key) ?? null;
  if (value === undefined) return current;
  if (from !== undefined && from !== current) return false;
  journal.append([[key, value]]);
  index.set(key, value);
  version += 1;
  if (performance.now() > maintenanceDueMs) {
    maintenanceDueMs = Infinity;
    setImmediate(maintain);
  }
  return true;
}

function maintain(): void {
  checkpoint();
  rebuilding = Promise.race([rebuildIndex(), sleep(rebuildWaitMsMax)]);
}

serve<Request>((request, reply) => void rebuilding.then(() => reply(200, execute(request))));
