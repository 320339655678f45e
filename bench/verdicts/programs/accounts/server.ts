/** Deposits and uploads in several formats. With the bug, two at once lose an update. */
import { hasBug } from '../service-kit/bugs.ts';
import {
  json,
  serveRoutes,
  type ServiceRequest,
  type ServiceResponse,
} from '../service-kit/http.ts';
import { query } from '../service-kit/postgres.ts';
import { uuidIn } from './uuid-in.ts';

async function increment(table: string, id: string | undefined): Promise<ServiceResponse> {
  const [row] = await query<{ total: number }>(`SELECT total FROM ${table} WHERE id = $1`, id);
  if (row === undefined) return json(404);
  if (hasBug('lost-update'))
    await query(`UPDATE ${table} SET total = $2 WHERE id = $1`, id, row.total + 1);
  else await query(`UPDATE ${table} SET total = total + 1 WHERE id = $1`, id);
  return json(200);
}

/** By the content type that a client accepts. */
const representations: Readonly<Record<string, (id: string) => string>> = {
  'application/xml': (id) => `<account><id>${id}</id></account>`,
  'text/event-stream': (id) => `data: {"id":"${id}"}\n\n`,
  'text/x-component': (id) => `0:{"account":"$@1"}\n1:{"id":"${id}"}\n`,
};

serveRoutes({
  async 'POST /accounts'({ headers: { accept = '' } }) {
    const [account] = await query<{ id: string }>(
      'INSERT INTO accounts DEFAULT VALUES RETURNING id',
    );
    const text = representations[accept]?.(account!.id);
    return text === undefined ? json(200, account) : { status: 200, type: accept, text };
  },
  'POST /deposits': ({ body }) => increment('accounts', uuidIn(JSON.stringify(body))),
  'POST /pictures': async ({ body }: ServiceRequest<string>) =>
    body.includes('GIF89a') ? increment('counters', 'pictures') : json(415),
});
