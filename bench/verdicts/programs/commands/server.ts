/** A set on one node. A POST adds a new element, a DELETE removes one, and a GET lists them all. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { openJournal } from '../shared/journal.ts';

type Change = readonly [operation: 'add' | 'delete', element: string];

const bug = process.env['BUG'];
const journal = openJournal<Change>();
const isRestart = journal.records.length > 0;
const recovered = [...journal.records];
const elements = new Set<string>();
let lists = 0;

const apply = ([operation, element]: Change): void => void elements[operation](element);

// Loading takes a while, and the port is open meanwhile.
let isLoading = isRestart;
setTimeout(() => {
  if (bug !== 'forgets') for (const change of recovered) apply(change);
  isLoading = false;
}, 1500);

createServer((request, response) => {
  const reply = (code: number, body: unknown): void =>
    void response.writeHead(code).end(JSON.stringify(body));
  const write = (element: string): void => {
    const change: Change = [request.method === 'DELETE' ? 'delete' : 'add', element];
    if (change[0] === 'add' && elements.has(element)) return reply(409, 'exists');
    journal.append(change);
    apply(change);
    reply(200, 'done');
  };
  if (isLoading && bug !== 'serves-while-loading') return reply(503, 'loading');
  if (request.method === 'GET') {
    const isList = request.url === '/elements';
    const isShort = isRestart && bug === 'short-lists' && isList && lists++ % 2 === 1;
    return reply(200, [...elements].slice(isShort ? 1 : 0));
  }
  if (isRestart && bug === 'read-only') return reply(503, 'read-only');
  text(request).then(write, () => response.destroy());
}).listen(8080, process.env['HOST']);
