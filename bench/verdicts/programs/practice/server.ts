// Serves the selected service and polls its background jobs. It keeps no state in memory.

import { setTimeout as sleep } from 'node:timers/promises';
import { service } from './registry.ts';
import { bestEffort } from './shared/failures.ts';
import { serve } from './shared/http.ts';

const POLL_INTERVAL_MS = 500;

serve(3000, service.routes);
for (const job of service.jobs ?? []) void poll(job);

async function poll(job: () => Promise<void>): Promise<never> {
  for (;;) {
    await sleep(POLL_INTERVAL_MS);
    await bestEffort(job.name, job);
  }
}
