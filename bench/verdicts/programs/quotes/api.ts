/** Gets each price from `rates`, with three attempts of 750 ms. */
import { createServer, type ServerResponse } from 'node:http';

createServer((request, response) => {
  request.resume();
  if (request.method === 'GET') response.end('{}');
  else void quote(response);
}).listen(8080, process.env['HOST']);

async function quote(response: ServerResponse): Promise<void> {
  for (let attempt = 0; attempt < 3; attempt++) {
    const price = await fetchPrice().catch(() => undefined);
    if (price === undefined) continue;
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ price }));
    return;
  }
  response.writeHead(504).end();
}

async function fetchPrice(): Promise<number | undefined> {
  const signal = AbortSignal.timeout(750);
  const response = await fetch('http://rates:8080/rate', { method: 'POST', signal });
  const price = await response.text();
  return response.ok ? Number(price) : undefined;
}
