/**
 * An in-memory store that sheds nine of ten requests for three seconds after it has stalled. With
 * the bug, it keeps shedding for as long as the load lasts.
 */
import { createServer } from 'node:http';

const stallMsMin = 1500;
const busyRequestsPerTick = 3;
const values = new Map<string | null, string>();
let shedUntilMs = 0;
let lastTickMs = performance.now();
let requests = 0;
let requestsAtTick = 0;

setInterval(() => {
  const nowMs = performance.now();
  const isBusy = requests - requestsAtTick >= busyRequestsPerTick;
  if (nowMs - lastTickMs > stallMsMin) shedUntilMs = nowMs + 3000;
  else if (process.env['BUG'] === 'keeps-shedding' && isBusy && nowMs < shedUntilMs)
    shedUntilMs = Math.max(shedUntilMs, nowMs + 1000);
  lastTickMs = nowMs;
  requestsAtTick = requests;
}, 100);

createServer((request, response) => {
  const query = new URL(request.url!, 'http://store').searchParams;
  if (query.has('key') && ++requests % 10 !== 0 && performance.now() < shedUntilMs)
    response.statusCode = 503;
  else if (query.has('value')) values.set(query.get('key'), query.get('value')!);
  response.end(values.get(query.get('key')) ?? 'null');
}).listen(8080, process.env['HOST']);
