/**
 * The holder of the lease syncs each request to its journal before it passes it on. With its bug it
 * renews the lease while a sync hangs, so no other node takes over.
 */
import { open } from 'node:fs/promises';
import { post, type Response } from '../shared/client.ts';
import { serve } from '../shared/serve.ts';

const { NAME: node, DATA: folder, BUG: bug } = process.env;
const stuckMs = 1000;
const journal = await open(`${folder}/journal`, 'a');
let leader: unknown = null;
let syncingSinceMs = Infinity;
let lastSync = Promise.resolve();
let batch: string[] = [];

const ask = (request: object): Promise<Response> =>
  post({ host: 'coordinator', port: 8080 }, { ...request, node }, AbortSignal.timeout(1000)).catch(
    () => ({ status: 504, body: null }),
  );

async function syncBatch(): Promise<void> {
  const text = batch.join('');
  batch = [];
  syncingSinceMs = performance.now();
  await journal.write(text);
  await journal.datasync();
  syncingSinceMs = Infinity;
}

setInterval(() => {
  const renews = bug === 'renews-while-stuck' || performance.now() - syncingSinceMs < stuckMs;
  void ask({ renews }).then(({ body }) => (leader = body));
}, 300);

serve<object>(
  (request, reply) => {
    if (leader !== node) return reply(409, 'not the leader');
    if (batch.push(`${JSON.stringify(request)}\n`) === 1) lastSync = lastSync.then(syncBatch);
    void lastSync.then(() => ask(request)).then(({ status, body }) => reply(status, body));
  },
  () => ({ leader }),
);
