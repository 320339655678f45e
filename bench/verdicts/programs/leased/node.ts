/** Serves clients while it holds the coordinator's lease. It never talks to its peers. */
import { existsSync, mkdirSync } from 'node:fs';
import { call } from '../shared/client.ts';
import { serve } from '../shared/serve.ts';
import type { CoordinatorRequest, CoordinatorResponse } from './coordinator.ts';

type Request = Omit<CoordinatorRequest, 'from'>;

const { NAME, BUG, DATA, REJOIN_MS } = process.env;
const coordinator = { host: 'coordinator', port: 8080 };
const lastSeen = new Map<string | undefined, unknown>();
let leader: string | undefined;

async function ask(request: Request): Promise<CoordinatorResponse> {
  const signal = AbortSignal.timeout(600);
  return (await call(coordinator, { ...request, from: NAME }, signal)) as CoordinatorResponse;
}

async function perform(request: Request): Promise<[status: number, body: unknown]> {
  if (leader !== NAME) return [421, 'not the leader'];
  try {
    const response = await ask(request);
    if (response.leader !== NAME) return [421, 'not the leader'];
    lastSeen.set(request.key, response.value);
    return [200, response.value];
  } catch {
    const usesCache = BUG === 'reads-without-lease' && request.value === undefined;
    return usesCache ? [200, lastSeen.get(request.key) ?? null] : [504, 'no coordinator'];
  }
}

async function renewLease(): Promise<void> {
  ({ leader } = await ask({}).catch(() => ({ leader })));
}

/** After a restart, the node listens at once but knows no leader for this long. */
function joinDelayMs(): number {
  const rejoinMs = Number(REJOIN_MS);
  const marker = `${DATA}/joined`;
  if (rejoinMs === 0 || existsSync(marker)) return rejoinMs;
  mkdirSync(marker);
  return 0;
}

setTimeout(() => setInterval(() => void renewLease(), 300), joinDelayMs());
serve<Request>(
  (request, reply) => void perform(request).then((response) => reply(...response)),
  () => ({ leader }),
);
