import { expect, test } from 'vitest';
import { httpRequest } from '../../traffic/requests.fixture.ts';
import { variationsOf, variedRequest } from './traffic-series.ts';

const tables = {
  invites: { key: ['ref'], times: [], generated: [], references: { team: 'teams' } },
};
const stored = { ref: 1, team: 1, email: 'ann@example.com', role: 'admin' };
const request = httpRequest('POST /invites', { ...stored, notify: 'yes' });

test('a series changes the id and other stored values, but no reference', () => {
  const variations = variationsOf(request, [{ table: 'invites', after: stored }], tables);
  const names = variations.map(({ slots }) => slots.map(({ name }) => name).join());
  expect(names).toEqual(['ref', 'ref,email', 'ref,role', 'ref,email,role']);
  const { body } = variedRequest(request, variations[1]!.slots, 2);
  expect(JSON.parse(String(body))).toMatchObject({ ...stored, ref: 3, email: 'annq2@example.com' });
});

test('a request that adds no row changes only its idempotency key', () => {
  const rows = [{ table: 'invites', before: stored, after: stored }];
  const keyed = httpRequest('POST /invites', stored, { 'idempotency-key': 'k1' });
  expect(variationsOf(request, rows, tables)).toEqual([]);
  expect(variationsOf(keyed, rows, tables)).toMatchObject([{ slots: [{ value: 'k1' }] }]);
});
