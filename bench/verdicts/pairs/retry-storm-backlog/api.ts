/** Gets each price from `rates` within 750 ms. With the bug, it retries three times at once. */
import { createServer } from 'node:http';

const retries = process.env['BUG'] === 'retries' ? 3 : 0;

createServer((request, response) => {
  request.resume();
  if (request.method === 'GET') return void response.end('{}');
  fetchPrice()
    .catch(() => Promise.any(Array.from({ length: retries }, fetchPrice)))
    .then(
      (price) =>
        response
          .writeHead(200, { 'content-type': 'application/json' })
          .end(JSON.stringify({ price })),
      () => response.writeHead(504).end(),
    );
}).listen(8080, process.env['HOST']);

async function fetchPrice(): Promise<number> {
  const signal = AbortSignal.timeout(750);
  const response = await fetch('http://rates:8080/rate', { method: 'POST', signal });
  if (!response.ok) throw new Error(`rates responded with ${response.status}`);
  return Number(await response.text());
}
