/** Takes orders. The worker that holds the lease also bills them. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from '../shared/serve.ts';
import { call } from './call.ts';

const { BUG: bug, FLUSH_MS: flushMs, QUIET: isQuiet } = process.env;
const owner = randomUUID();
/** Less than the lease, which the service counts from a later moment. */
const trustMs = 1500;

const buffered: string[] = [];
const flush = (): void => void (buffered.length > 0 && console.log(buffered.splice(0).join('\n')));
if (flushMs) setInterval(flush, Number(flushMs));
function log(line: string): void {
  buffered.push(line);
  if (!flushMs) flush();
}

let held: { readonly generation: number; readonly untilMs: number } | undefined;
let hasResigned = false;

async function renew(): Promise<void> {
  const sentMs = performance.now();
  const generation = hasResigned
    ? undefined
    : await call<number | null>('locks', '/', { owner }).catch(() => undefined);
  if (generation === undefined && bug === 'keeps-leading' && held)
    held = { ...held, untilMs: sentMs + trustMs };
  if (
    held &&
    bug !== 'never-releases' &&
    (performance.now() >= held.untilMs || (generation ?? held.generation) !== held.generation)
  ) {
    log(`lost lease ${held.generation}`);
    held = undefined;
  }
  if (generation === undefined) hasResigned = bug === 'never-returns';
  if (typeof generation !== 'number' || performance.now() >= sentMs + trustMs) return;
  if (held === undefined) log(isQuiet ? 'got lease' : `got lease ${generation}`);
  held = { generation, untilMs: sentMs + trustMs };
}

let runs = 0;

async function bill(): Promise<void> {
  if (held === undefined || performance.now() >= held.untilMs) return;
  // The run's number fences this worker's own earlier requests too.
  const token = bug === 'no-fence' ? 0 : held.generation * 1e6 + ++runs;
  if (!isQuiet) log('billing starts');
  const orders = await call<number[]>('ledger', '/pending', { token });
  if (orders.length > 0) await call('ledger', '/bill', { token, orders });
}

async function repeat(pauseMs: number, work: () => Promise<void>): Promise<void> {
  for (; ; await sleep(pauseMs)) await work().catch(() => {});
}

void repeat(300, renew);
void repeat(200, bill);
serve<{ readonly id?: number }>(({ id }, reply) => {
  if (id === undefined) return reply(200, null);
  call('ledger', '/orders', { orders: [id] }).then(
    () => reply(200, null),
    () => reply(502, 'no ledger'),
  );
});
