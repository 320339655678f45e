/**
 * Serves 20 requests a second from a queue. With the bug, it also serves callers that have left.
 * After one outage, the retries of 8 requests a second then keep it down.
 */
import { createServer, type ServerResponse } from 'node:http';

const queueLengthMax = 256;
let queue: ServerResponse[] = [];

setInterval(() => takeNext()?.end('7'), 50);

createServer((request, response) => {
  request.resume();
  if (request.method === 'GET') response.end('{}');
  else if (queue.length < queueLengthMax) queue.push(response);
  else response.writeHead(503).end();
}).listen(8080, process.env['HOST']);

function takeNext(): ServerResponse | undefined {
  if (process.env['BUG'] === 'serves-abandoned') return queue.shift();
  queue = queue.filter((response) => !response.destroyed);
  return queue.pop();
}
