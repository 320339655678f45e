import { describe, expect, test } from 'vitest';
import { ValueCorrelation } from './correlation.ts';
import { headerOf, type TrafficRequest, type TrafficResponse } from './messages.ts';
import { bodyText, htmlPage, httpRequest, httpResponse } from './requests.fixture.ts';
import { valuesInResponse } from './response-values.ts';

/** Each exchange is a request with its recorded and its live response. */
function after(...exchanges: [TrafficRequest, TrafficResponse, TrafficResponse][]) {
  const correlation = new ValueCorrelation<number>();
  for (const [index, [request, recorded, live]] of exchanges.entries()) {
    const sent = correlation.apply(request).request;
    correlation.learn(
      { request, values: valuesInResponse(request.target, recorded) },
      { request: sent, values: valuesInResponse(sent.target, live) },
      index,
      request.method !== 'GET',
    );
  }
  return (request: TrafficRequest): TrafficRequest => correlation.apply(request).request;
}

const created = (path: string, then: unknown, now: unknown): Parameters<typeof after>[0] => [
  httpRequest(`POST ${path}`),
  httpResponse(201, then),
  httpResponse(201, now),
];

describe.each([
  ['0b8f1c52-77aa-4e0d-9c3b-5d2e6f708192', 'f3d9a6e1-0c44-4b7f-8a15-c6b7d8e9f001'],
  ['V1StGXR8_Z5jdHi6B-myT', 'qKxWbnZTrYcAeLmPdHuJs'],
  ['1790000000000000001', '1790000000000000777'],
])('the long id %s', (then, now) => {
  const typed = (type: string, text: string, id: string) =>
    [text.replaceAll('ID', id), { 'content-type': type }] as const;

  test.each([
    ['application/xml', '<account><id>ID</id></account>'],
    ['text/event-stream', 'event: made\ndata: {"id":"ID"}\n\n'],
    ['text/x-component', '0:{"a":"$@1"}\n1:{"id":"ID"}\n'],
    ['text/html', String.raw`<script>push("{\"id\":\"ID\"}")</script>`],
    ['text/csv', 'id,name\nID,Ann'],
    ['text/plain', 'ok=1&account=ID'],
    ['application/json', '{"message":"Opened ID."}'],
    ['application/json', '{"ID":{"balance":0}}'],
  ])('is followed out of %s: %j', (type, text) => {
    const response = (id: string) => httpResponse(200, ...typed(type, text, id));
    const apply = after([httpRequest('POST /accounts'), response(then), response(now)]);
    expect(apply(httpRequest(`PUT /accounts/${then}`)).target).toBe(`/accounts/${now}`);
  });

  test.each([
    ['application/xml', '<to a="ID">é ID</to>'],
    ['application/x-www-form-urlencoded', '<to a="b">ID</to>'],
    ['application/x-www-form-urlencoded', 'amount%5BID%5D=1&id=eq.ID'],
    ['application/x-ndjson', '{"id":"ID"}\n{"id":"ID"}\n'],
    ['application/json', '{"ID":"see accounts/ID"}'],
    ['application/json', String.raw`{"query":"mutation { a(ids: [\"ID\", \"ID\"]) }"}`],
    ['multipart/form-data', '--b\r\nContent-Disposition: form-data; name=a\r\n\r\nID\r\n--b--'],
    [
      'multipart/form-data',
      '--b\r\nContent-Disposition: form-data; filename=a\r\n\r\nid\nID\r\n--b--',
    ],
  ])('is followed into %s: %j', (type, text) => {
    const request = (id: string) => httpRequest(`POST /a/${id}:close`, ...typed(type, text, id));
    const apply = after(created('/accounts', { id: then }, { id: now }));
    expect(apply(request(then))).toEqual(request(now));
  });

  test('is left alone inside a longer word, and in a binary body', () => {
    const apply = after(created('/accounts', { id: then }, { id: now }));
    for (const body of [`x${then} ${then}0`, `\u0001 ${then}`])
      expect(bodyText(apply(httpRequest('POST /a', body)))).toBe(body);
  });

  test('is taken from a field rather than from the text of an earlier page', () => {
    const apply = after(
      [httpRequest('GET /'), htmlPage(`<p>${then}</p>`), htmlPage('<p>another1234567</p>')],
      created('/accounts', { id: then }, { id: now }),
    );
    expect(apply(httpRequest(`PUT /${then}`)).target).toBe(`/${now}`);
  });
});

describe('correlation', () => {
  test('separates equal ids by their nouns, and leaves other numbers alone', () => {
    const apply = after(
      created('/orders', { id: 3 }, { id: 50 }),
      created('/categories', { id: 3 }, { id: 60 }),
    );
    const sent = apply(
      httpRequest('PUT /orders/3', { categoryId: 3, order: { id: 3 }, quantity: 3 }),
    );
    expect(sent.target).toBe('/orders/50');
    expect(JSON.parse(bodyText(sent))).toEqual({ categoryId: 60, order: { id: 50 }, quantity: 3 });
  });

  test('a list in another order changes no id', () => {
    const [then, now] = [
      [{ id: 1 }, { id: 2 }],
      [{ id: 2 }, { id: 1 }],
    ];
    const apply = after([
      httpRequest('GET /roles'),
      httpResponse(200, then),
      httpResponse(200, now),
    ]);
    expect(apply(httpRequest('PUT /roles/1')).target).toBe('/roles/1');
  });

  test('keeps a value that the client made up, whatever a response shows in its position', () => {
    const apply = after([
      httpRequest('POST /users', { name: 'user-0001a' }),
      httpResponse(201, { name: 'user-0001a' }),
      httpResponse(201, { name: 'user-0002b' }),
    ]);
    expect(apply(httpRequest('DELETE /users/user-0001a')).target).toBe('/users/user-0001a');
  });

  test('follows a token into a header, and an id from a redirect into a path', () => {
    const redirect = (id: number) =>
      httpResponse(302, undefined, { location: `http://shop/issues/${id}` });
    const apply = after(created('/login', { token: 'oldToken1' }, { token: 'newToken2' }), [
      httpRequest('POST /issues'),
      redirect(4),
      redirect(9),
    ]);
    const sent = apply(
      httpRequest('POST /issues/4/close', undefined, { authorization: 'Token oldToken1' }),
    );
    expect([sent.target, headerOf(sent, 'authorization')]).toEqual([
      '/issues/9/close',
      'Token newToken2',
    ]);
  });

  test('follows the tokens of a page, and a cookie that a script copies into a header', () => {
    const page = (n: number) =>
      htmlPage(
        `<input name='csrf' value='form&#43;Token${n}'><script>x = { nonce: "scriptNonce${n}" }</script>`,
        {
          'set-cookie': `XSRF=cookie%3D${n}000; Path=/`,
        },
      );
    const apply = after([httpRequest('GET /new'), page(1), page(2)]);
    const form = new URLSearchParams({ csrf: 'form+Token1', nonce: 'scriptNonce1' });
    const sent = apply(
      httpRequest('POST /new', form, { cookie: 'XSRF=cookie%3D1000', 'x-xsrf': 'cookie=1000' }),
    );
    expect(bodyText(sent)).toBe('csrf=form%2BToken2&nonce=scriptNonce2');
    expect([headerOf(sent, 'cookie'), headerOf(sent, 'x-xsrf')]).toEqual([
      'XSRF=cookie%3D2000',
      'cookie=2000',
    ]);
  });

  test('follows a token in a link inside JSON', () => {
    const page = (token: string) => htmlPage(`<div data-params='{"url":"\\/?a=b&csrf=${token}"}'>`);
    const apply = after([httpRequest('GET /new'), page('aToken1xy'), page('aToken2xy')]);
    expect(apply(httpRequest('POST /?a=b&csrf=aToken1xy')).target).toBe('/?a=b&csrf=aToken2xy');
  });

  test('follows a token that looks like a path on one day', () => {
    const page = (token: string) => htmlPage(`<input name="csrf" value="${token}">`);
    const apply = after([httpRequest('GET /new'), page('aToken1xy'), page('/Token2xy')]);
    const sent = apply(httpRequest('POST /new', new URLSearchParams({ csrf: 'aToken1xy' })));
    expect(bodyText(sent)).toBe('csrf=%2FToken2xy');
  });

  test('follows a cookie that was renewed only in the recording, or only now', () => {
    const sets = (value?: string) =>
      httpResponse(200, {}, value ? { 'set-cookie': `sid=${value}` } : {});
    const visit = (value: string) => httpRequest('GET /', undefined, { cookie: `sid=${value}` });
    const login: Parameters<typeof after>[0] = [
      httpRequest('POST /login'),
      sets('recorded1'),
      sets('liveone11'),
    ];
    const onlyThen = after(login, [visit('recorded1'), sets('recorded2'), sets()]);
    expect(headerOf(onlyThen(visit('recorded2')), 'cookie')).toBe('sid=liveone11');
    const onlyNow = after(login, [visit('recorded1'), sets(), sets('livetwo22')]);
    expect(headerOf(onlyNow(visit('recorded1')), 'cookie')).toBe('sid=livetwo22');
  });
});
