import { describe, expect, test } from 'vitest';
import { fieldEditsOf, sentNamesOf } from './field-edits.ts';
import type { JsonObject } from './json-body.ts';
import { headerOf } from './messages.ts';
import { movedEditsOf } from './moved-edits.ts';
import { bodyText, httpRequest } from './requests.fixture.ts';

describe('edits of one field', () => {
  const row = {
    id: 4,
    title: 'Old',
    bio: null,
    is_public: true,
    password: 'x',
    created_at: '2020-01-01',
  };
  const bodiesOf = (body: unknown, shown: unknown = row): string[] =>
    fieldEditsOf(httpRequest('PATCH /users/4', body), { shown, row }).map(({ request }) =>
      bodyText(request),
    );

  test('prefer free text, leave names for last, and never touch keys, secrets or times', () => {
    expect(bodiesOf({ title: 'New' })).toEqual([
      '{"bio":"x"}',
      '{"is_public":false}',
      '{"title":"New"}',
    ]);
  });

  test("keep the request's envelope and the id in it", () => {
    expect(bodiesOf({ user: { title: 'New' } }, { user: row })[0]).toBe('{"user":{"bio":"x"}}');
    const mutation = { query: 'mutation', variables: { input: { id: 4, title: 'New' } } };
    expect(bodiesOf(mutation)[0]).toBe(
      '{"query":"mutation","variables":{"input":{"id":4,"bio":"x"}}}',
    );
  });

  test('take their fields from the row if the response is empty', () => {
    expect(bodiesOf({ title: 'New' }, {})).toContain('{"bio":"x"}');
  });

  test('give values to the fields that a typed client leaves null', () => {
    expect(bodiesOf({ title: 'New', bio: null, is_public: null })).toEqual(
      bodiesOf({ title: 'New' }),
    );
  });

  test('work for JSON Patch', () => {
    expect(bodiesOf([{ op: 'replace', path: '/title', value: 'New' }])[0]).toBe(
      '[{"op":"add","path":"/bio","value":"x"}]',
    );
  });

  test("keep a form's token and method", () => {
    const form = new URLSearchParams({
      _method: 'patch',
      csrf_token: 't',
      'user[title]': 'New',
      'user[bio]': '',
    });
    expect(bodiesOf(form)).toEqual([
      '_method=patch&csrf_token=t&user%5Bbio%5D=x',
      '_method=patch&csrf_token=t&user%5Btitle%5D=New',
    ]);
  });
});

describe('edits of numbers, statuses and ids', () => {
  const row = { id: 4, price: '10.50', status: 'open', assignee_id: 7, lock_version: 2 };
  const after = { ...row, assignee_id: null };
  const bodiesOf = (body: unknown, siblings: JsonObject[] = []): string[] =>
    fieldEditsOf(httpRequest('POST /edit', body), {
      shown: {},
      row,
      after,
      key: ['id'],
      siblings,
    }).map(({ request }) => bodyText(request));

  test('split a request that changes several', () => {
    expect(bodiesOf({ price: 12, status: 'closed', assigneeId: null })).toEqual([
      '{"price":12}',
      '{"status":"closed"}',
      '{"assigneeId":null}',
    ]);
  });

  test('make up a number, but take a status or an id only from another row', () => {
    const unchanged = { price: 10.5, status: 'open', assigneeId: '7' };
    expect(bodiesOf(unchanged)).toEqual(['{"price":11.5}']);
    expect(bodiesOf(unchanged, [row, { status: 'done', assignee_id: 9 }])).toEqual([
      '{"price":11.5}',
      '{"status":"done"}',
      '{"assigneeId":"9"}',
    ]);
  });

  test("keep the object's id and its optimistic lock, also in a batch", () => {
    expect(bodiesOf({ input: [{ ticketId: 4, lockVersion: 2, price: 12 }] })).toEqual([
      '{"input":[{"ticketId":4,"lockVersion":2,"price":12}]}',
    ]);
  });

  test('split a form', () => {
    const form = new URLSearchParams({ price: '12', assignee_id: '8', lock_version: '2' });
    expect(bodiesOf(form)).toEqual(['lock_version=2&price=12', 'lock_version=2&assignee_id=8']);
  });
});

test.each([
  [{ note: { isDone: false, title: 'body', tag: null } }, ['note', 'isdone', 'title']],
  [new URLSearchParams({ 'note[is_done]': '', title: 'body' }), ['isdone', 'title']],
])('the names of sent fields include flags and empty values: %#', (body, names) => {
  expect([...sentNamesOf(httpRequest('PUT /notes/1', body))]).toEqual(names);
});

describe('moved edits', () => {
  test("aim at the host's row with the host's login, and keep the values to be written", () => {
    const [first] = movedEditsOf(
      {
        request: httpRequest(
          'POST /shops/2/items/8/rename',
          { itemId: 8, count: 8, name: 'b' },
          { cookie: 'sid=bob' },
        ),
        row: { id: 8, shop_id: 2, stock: 8 },
      },
      {
        request: httpRequest('PUT /shops/1/items/5', {}, { cookie: 'sid=ann' }),
        row: { id: 5, shop_id: 1, stock: 3 },
      },
      ['id'],
    );
    expect(first!.target).toBe('/shops/1/items/5/rename');
    expect(JSON.parse(bodyText(first!))).toEqual({ itemId: 5, count: 8, name: 'b' });
    expect(headerOf(first!, 'cookie')).toBe('sid=ann');
  });

  test('find a row that the path names by another column than its key', () => {
    const [first] = movedEditsOf(
      { request: httpRequest('PUT /starred/tools'), row: { id: 2, name: 'tools' } },
      { request: httpRequest('PATCH /repos/docs'), row: { id: 1, name: 'docs' } },
      ['id'],
    );
    expect([first!.method, first!.target]).toEqual(['PUT', '/starred/docs']);
  });
});
