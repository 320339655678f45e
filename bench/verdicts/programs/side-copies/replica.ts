/**
 * Sets on three replicas that never sync. An element is acknowledged once all have it, and a
 * replica gets back from its peers what a power loss has taken.
 */
import * as fs from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { call } from '../shared/client.ts';
import { serve } from '../shared/serve.ts';

type Element = readonly [set: string, element: number];

type Request =
  | { readonly f: 'add'; readonly element: Element }
  | { readonly f: 'store'; readonly element: Element }
  | { readonly f: 'read'; readonly set: string }
  | { readonly f: 'list' };

const { BUG: bug, COPY: copy = '', DATA: folder, PEERS: names = '' } = process.env;
const peers = names.split(',').map((host) => ({ host, port: 9000 }));
const log = `${folder}/log`;
const elements = new Map<string, Element>();
let isRefilled = false;

function load(path: string): void {
  // A line ends with a bracket only if it is whole. The next one begins on a new line.
  const text = fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '';
  for (const line of text.match(/^\["[^"\0]*",\d+\]$/gm) ?? [])
    elements.set(line, JSON.parse(line) as Element);
}

function store(element: Element): void {
  const line = JSON.stringify(element);
  if (elements.has(line)) return;
  try {
    for (const path of [log, copy]) fs.appendFileSync(path, `\n${line}\n`);
  } catch (error) {
    console.error(error);
    process.exit(1);
  }
  elements.set(line, element);
}

const askPeers = (request: Request): Promise<unknown[]> =>
  Promise.all(peers.map((peer) => call(peer, request, AbortSignal.timeout(1000))));

async function refill(): Promise<void> {
  for (const list of await askPeers({ f: 'list' })) (list as Element[]).forEach(store);
  isRefilled = true;
}

async function handle(request: Request): Promise<unknown> {
  if (request.f === 'list') return [...elements.values()];
  if (request.f === 'store') return store(request.element);
  if (!isRefilled) throw new Error('the replica has not heard from its peers');
  if (request.f === 'read')
    return [...elements.values()].flatMap(([set, element]) => (set === request.set ? element : []));
  store(request.element);
  return askPeers({ f: 'store', element: request.element });
}

// The bug: it starts from a file outside its disk, which no power loss reaches.
load(bug === 'trusts-copy' ? copy : log);
for (const port of [8080, 9000])
  serve<Request>(
    (request, reply) =>
      void handle(request).then(
        (result) => reply(200, result ?? null),
        (error: Error) => reply(503, error.message),
      ),
    undefined,
    port,
  );
for (;;) {
  await refill().catch(() => {});
  await setTimeout(200);
}
