import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaled } from '../../../test/support/size.ts';
import { headerOf } from './messages.ts';
import { bodyText, httpRequest } from './requests.fixture.ts';
import { valuesInResponse } from './response-values.ts';
import { mapSlots, type RequestSlot, slotsOf } from './slots.ts';

const swap =
  (from: string, to: string) =>
  ({ value }: RequestSlot): string =>
    value === from ? to : value;

describe('slots', () => {
  test('replaces a value in a path with a format, a query, a list and a link', () => {
    const request = httpRequest('PUT /issues/7.json?ids=6,7&next=%2Fissues%2F7&n=17');
    expect(mapSlots(request, swap('7', '90')).target).toBe(
      '/issues/90.json?ids=6%2C90&next=%2Fissues%2F90&n=17',
    );
  });

  test('keeps the types and the exact numbers of JSON', () => {
    const request = httpRequest('POST /a', '{"a":7,"b":"7","big":12345678901234567890,"p":1.50}');
    expect(bodyText(mapSlots(request, swap('7', '8')))).toBe(
      '{"a":8,"b":"8","big":12345678901234567890,"p":1.50}',
    );
  });

  test('replaces the arguments inside a GraphQL text', () => {
    const request = httpRequest('POST /graphql', {
      query: 'mutation { add(id: 7, to: "7") { id } }',
    });
    expect(JSON.parse(bodyText(mapSlots(request, swap('7', '8'))))).toEqual({
      query: 'mutation { add(id: 8, to: "8") { id } }',
    });
  });

  test('reaches cookies, bearer tokens and the password of a basic login', () => {
    const headers = {
      cookie: 'a=1; sid=old',
      authorization: `Basic ${btoa('ann:old')}`,
      'x-key': 'Bearer old',
    };
    const mapped = mapSlots(httpRequest('GET /', undefined, headers), swap('old', 'new'));
    expect(headerOf(mapped, 'cookie')).toBe('a=1; sid=new');
    expect(headerOf(mapped, 'authorization')).toBe(`Basic ${btoa('ann:new')}`);
    expect(headerOf(mapped, 'x-key')).toBe('Bearer new');
  });

  test('replaces a field of a multipart form, and keeps the bytes of its file', () => {
    const form = (token: string): Buffer =>
      Buffer.from(
        `--b\r\nContent-Disposition: form-data; name="token"\r\n\r\n${token}\r\n` +
          '--b\r\nContent-Disposition: form-data; name="f"; filename="a"\r\n\r\nold\xff\x00\r\n--b--',
        'latin1',
      );
    const request = httpRequest('POST /up', '', {
      'content-type': 'multipart/form-data; boundary=b',
    });
    expect(mapSlots({ ...request, body: form('old') }, swap('old', 'new')).body).toEqual(
      form('new'),
    );
  });

  const pieces = fc.constantFrom(
    ...'{ } [ ] " : , = & ? / % %zz ; + \\ \n 7 1.0 id query <a href= > &#x; é \ud800'.split(' '),
    ' ',
  );
  const text = fc.oneof(
    fc.array(pieces).map((all) => all.join('')),
    fc.json(),
  );
  const type = fc.constantFrom(
    'application/json',
    'application/x-www-form-urlencoded',
    'multipart/form-data',
    'text/html',
  );

  test('any request keeps its bytes if no value is replaced, and any response can be read', async () => {
    const property = fc.property(text, text, text, type, (target, header, body, contentType) => {
      const headers = {
        'content-type': contentType,
        cookie: header,
        authorization: `Basic ${header}`,
        location: header,
      };
      const request = { ...httpRequest('POST /', body, headers), target: `/${target}` };
      expect(mapSlots(request, ({ value }) => value)).toEqual(request);
      expect(mapSlots(request, ({ value }) => `${value}x`).target).toMatch(/^\//);
      for (const { value } of valuesInResponse(request.target, { ...request, status: 200 }))
        expect(value).not.toMatch(/\s/);
    });
    await fc.assert(property, { numRuns: scaled(6000) });
  });

  test('a deeply nested body has no slots', () => {
    expect(slotsOf(httpRequest('POST /', `${'['.repeat(5000)}7${']'.repeat(5000)}`))).toEqual([]);
  });
});
