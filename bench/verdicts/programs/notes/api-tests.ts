/** The service's API tests, none of which sends two requests at once. Arguments select them. */
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';

async function send(method: string, path: string, body: object): Promise<{ id: number }> {
  const response = await fetch(`${process.env['BASE_URL']}${path}`, {
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  assert.equal(response.status, 200);
  return (await response.json()) as { id: number };
}

async function createAndEdit(path: string, created: object, edit: object): Promise<void> {
  const { id } = await send('POST', path, created);
  await send('PATCH', `${path}/${id}`, edit);
}

async function createNoteAnd(...verbs: readonly string[]): Promise<void> {
  const { id } = await send('POST', '/notes', { title: 'a', body: 'b' });
  for (const verb of verbs) await send('PUT', `/notes/${id}/${verb}`, {});
}

const tests: Readonly<Record<string, () => Promise<void>>> = {
  text: () => createAndEdit('/notes', { title: 'a', body: 'b' }, { title: 'c', body: 'd' }),
  numbers: () => createAndEdit('/products', { price: 10, stock: 5 }, { price: 12, stock: 4 }),
  statuses: () =>
    createAndEdit(
      '/tickets',
      { status: 'open', assignee_id: 7 },
      { status: 'closed', assignee_id: 8 },
    ),
  sync: () => createNoteAnd('sync', 'lock'),
  share: () => createNoteAnd('share', 'lock'),
  slow: () => setTimeout(300_000),
  failing: () => assert.fail('an unrelated test fails'),
};

for (const name of process.argv.slice(2)) await tests[name]!();
