/** Keeps orders until they are billed, and refuses fencing tokens that are out of date. */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

interface Request {
  readonly token: number;
  readonly orders: readonly number[];
}

const pending = new Set<number>();
const invoices: number[] = [];
let newestToken = 0;

function handle(path: string, { token, orders }: Request): [status: number, body: unknown] {
  if (path === '/orders') return [200, pending.add(orders[0]!).size];
  if (token < newestToken) return [409, 'old token'];
  newestToken = token;
  if (path === '/pending') return [200, [...pending]];
  invoices.push(...orders);
  for (const order of orders) pending.delete(order);
  return [200, null];
}

createServer((request, response) => {
  if (request.method !== 'POST') return void response.end(JSON.stringify(invoices));
  json(request).then(
    (body) => {
      const [status, result] = handle(request.url!, body as Request);
      response.writeHead(status).end(JSON.stringify(result));
    },
    () => response.destroy(),
  );
}).listen(8080, process.env['HOST']);
