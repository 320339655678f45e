import { describe, expect, test } from 'vitest';
import { EndpointNames, isReadRequest } from './endpoints.ts';
import { httpRequest } from './requests.fixture.ts';

const never = { isLookedUp: (): boolean => false, rows: [] };

describe('endpoint names', () => {
  test.each([
    ['PUT /api/v2/orders/17?x=1', undefined, 'PUT /api/v2/orders/*'],
    ['DELETE /3.1/domains/example.org', undefined, 'DELETE /3.1/domains/*'],
    ['DELETE /issues/3.json', undefined, 'DELETE /issues/*.json'],
    ['PUT /users/a%2Bb@shop.test/tags/x,y', undefined, 'PUT /users/*/tags/*'],
    ['POST /issues/3', new URLSearchParams({ _method: 'patch' }), 'PATCH /issues/*'],
    ['POST /?controller=Task&action=save&id=4', undefined, 'POST /?controller=Task&action=save'],
    ['POST /jobs', { action: 'stop' }, 'POST /jobs'],
    ['POST /rpc', { jsonrpc: '2.0', method: 'createTask' }, 'POST /rpc createTask'],
    [
      'POST /graphql',
      { query: 'mutation AddItem($id: ID) { add(id: $id) { id } }' },
      'mutation AddItem',
    ],
    [
      'POST /graphql',
      { query: '# x\nmutation { result: addItem(id: 1) { id } }' },
      'mutation addItem',
    ],
    [
      'POST /graphql',
      { query: 'query A { a } mutation B { b }', operationName: 'B' },
      'mutation B',
    ],
    ['POST /search', { query: 'red shoes' }, 'POST /search'],
  ])('%s %j is %s', (line, body, name) => {
    expect(new EndpointNames().nameOf(httpRequest(line, body), never)).toBe(name);
  });

  test('a name is a parameter if a client gave it, or if it is data that the service looks up', () => {
    const names = new EndpointNames();
    const request = httpRequest('POST /projects/default/flags/beta/archive');
    names.learnGiven(httpRequest('POST /flags', { name: 'beta' }), [{ name: 'beta' }]);
    names.learnShown(request, { project: 'default', event: { type: 'archive' } });
    expect(names.nameOf(request, { isLookedUp: (value) => value === 'default', rows: [] })).toBe(
      'POST /projects/*/flags/*/archive',
    );
  });

  test('a name in a changed row makes a parameter of its position, and not of the word', () => {
    const names = new EndpointNames();
    const use = { isLookedUp: (value: string) => value === 'news', rows: [{ name: 'news' }] };
    expect(names.nameOf(httpRequest('PUT /topics/news'), use)).toBe('PUT /topics/*');
    expect(names.nameOf(httpRequest('DELETE /topics/news'), { ...use, rows: [] })).toBe(
      'DELETE /topics/*',
    );
    expect(names.nameOf(httpRequest('POST /news'), { ...use, rows: [] })).toBe('POST /news');
  });

  test('a user called admin does not turn /api/admin into a parameter', () => {
    const names = new EndpointNames();
    const request = httpRequest('PUT /api/admin/users/admin');
    names.learnShown(request, { username: 'admin' });
    const use = { isLookedUp: (value: string) => value === 'admin', rows: [] };
    expect(names.nameOf(request, use)).toBe('PUT /api/admin/users/*');
  });

  test('an OpenAPI file names the parameters, and lists what no request has used', () => {
    const names = new EndpointNames(['PUT /users/{name}', 'PUT /users/me', 'DELETE /users/{name}']);
    expect(names.nameOf(httpRequest('PUT /api/v1/users/ann'), never)).toBe('PUT /api/v1/users/*');
    expect(names.operations.unvisited).toEqual(['DELETE /users/*', 'PUT /users/me']);
    expect(names.nameOf(httpRequest('PUT /users/me'), never)).toBe('PUT /users/me');
  });

  test('a link with a token against forgery is not a read', () => {
    expect(isReadRequest(httpRequest('GET /?action=close&csrf_token=a1'))).toBe(false);
    expect(isReadRequest(httpRequest('GET /tasks?access_token=a1'))).toBe(true);
  });

  test('a GraphQL query is a read, and a mutation is not', () => {
    expect(isReadRequest(httpRequest('POST /graphql', { query: '{ me { id } }' }))).toBe(true);
    expect(isReadRequest(httpRequest('POST /graphql', { query: 'mutation { a }' }))).toBe(false);
  });
});
