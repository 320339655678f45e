/** A set on one node. A POST adds an element, and a GET lists them all. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { openJournal } from '../shared/journal.ts';

const bug = process.env['BUG'];
const journal = openJournal<string>();
const isRestart = journal.records.length > 0;
const elements: string[] = [];

// Loading takes a while, and the port is open meanwhile.
let isLoading = isRestart;
setTimeout(() => {
  if (bug !== 'forgets') elements.push(...journal.records);
  isLoading = false;
}, 1500);

createServer((request, response) => {
  const reply = (code: number, body: unknown): void =>
    void response.writeHead(code).end(JSON.stringify(body));
  const add = (element: string): void => {
    journal.append(element);
    elements.push(element);
    reply(200, 'added');
  };
  if (isLoading && bug !== 'serves-while-loading') return reply(503, 'loading');
  if (request.method === 'GET') return reply(200, elements);
  if (isRestart && bug === 'read-only') return reply(503, 'read-only');
  text(request).then(add, () => response.destroy());
}).listen(8080, process.env['HOST']);
