import { describe, expect, test } from 'vitest';
import { EndpointNames, isReadRequest } from './endpoints.ts';
import { httpRequest } from './requests.fixture.ts';

const never = { status: 200, shown: undefined, rows: [], values: [], behaviour: '' };
const searching = (value: string) => ({
  ...never,
  values: [{ value, tables: [], column: '', isSearched: true }],
});

describe('endpoint names', () => {
  test.each([
    ['PUT /api/v2/orders/17?x=1', undefined, 'PUT /api/v2/orders/*'],
    ['DELETE /3.1/domains/example.org', undefined, 'DELETE /3.1/domains/*'],
    ['DELETE /issues/3.json', undefined, 'DELETE /issues/*.json'],
    ['PUT /users/a%2Bb@shop.test/tags/x,y', undefined, 'PUT /users/*/tags/*'],
    ['POST /issues/3', new URLSearchParams({ _method: 'patch' }), 'PATCH /issues/*'],
    ['POST /?controller=Task&action=save&id=4', undefined, 'POST /?controller=Task&action=save'],
    ['POST /orders/17:cancel', undefined, 'POST /orders/*:cancel'],
    ['PATCH /odata/Orders(7)', undefined, 'PATCH /odata/Orders(*)'],
    ['POST /odata/$batch', undefined, 'POST /odata/$batch'],
    ['POST /shop.v1.Orders/Create', undefined, 'POST /shop.v1.Orders/Create'],
    ['POST /users/7/disable_2fa', undefined, 'POST /users/*/disable_2fa'],
    ['PUT /blobs/deadbeefcafe', undefined, 'PUT /blobs/*'],
    ['PUT /files/report.pdf', undefined, 'PUT /files/*'],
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
    const shown = { project: 'default', event: { type: 'archive' } };
    expect(names.nameOf(request, { ...searching('default'), shown })).toBe(
      'POST /projects/*/flags/*/archive',
    );
  });

  test('a name in a changed row makes a parameter of its position, and not of the word', () => {
    const names = new EndpointNames();
    const use = { ...searching('news'), rows: [{ name: 'news' }] };
    expect(names.nameOf(httpRequest('PUT /topics/news'), use)).toBe('PUT /topics/*');
    expect(names.nameOf(httpRequest('DELETE /topics/news'), { ...use, rows: [] })).toBe(
      'DELETE /topics/*',
    );
    expect(names.nameOf(httpRequest('POST /news'), { ...use, rows: [] })).toBe('POST /news');
  });

  test('a user called admin does not turn /api/admin into a parameter', () => {
    const names = new EndpointNames();
    const request = httpRequest('PUT /api/admin/users/admin');
    const use = { ...searching('admin'), shown: { username: 'admin' } };
    expect(names.nameOf(request, use)).toBe('PUT /api/admin/users/*');
  });

  test('a refused request gets the name that a successful one would have', () => {
    const names = new EndpointNames();
    const shown = [{ type: 'api' }, { type: 'policy' }];
    const nameOf = (line: string, status: number): string =>
      names.nameOf(httpRequest(line), { ...never, shown, status });
    nameOf('PUT /api/monitors/7', 200);
    nameOf('PUT /api/monitors/policy', 200);
    expect(nameOf('PUT /api/monitors/policy', 400)).toBe('PUT /api/monitors/policy');
    expect(nameOf('PUT /api/monitors/missing', 404)).toBe('PUT /api/monitors/*');
  });

  test('an object that is named after a word of the API does not hide that word', () => {
    const names = new EndpointNames();
    names.nameOf(httpRequest('DELETE /lists/7/records'), never);
    const use = { ...searching('records'), rows: [{ name: 'records' }] };
    expect(names.nameOf(httpRequest('DELETE /lists/records/records'), use)).toBe(
      'DELETE /lists/*/records',
    );
  });

  test('an OpenAPI file names the parameters, and lists what no request has used', () => {
    const names = new EndpointNames({
      operations: ['PUT /users/{name}', 'PUT /users/me', 'DELETE /users/{name}'],
    });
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
