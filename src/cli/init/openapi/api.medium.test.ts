import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Files, projectFolder } from '../../../compose/project/folder.fixture.ts';
import { actionRows } from '../service-rows.ts';
import { surveyProject } from '../survey.ts';
import { awkwardApi, awkwardText } from './awkward.fixture.ts';
import { evaluated, performed } from './written.fixture.ts';

const surveyOf = (files: Files) => surveyProject(projectFolder(files), []);
const described = (document: object, files: Files = {}) =>
  surveyOf({ 'openapi.json': JSON.stringify({ openapi: '3.1.0', ...document }), ...files });
const posting = (schema: object, more = {}) => ({
  paths: {
    '/a': { post: { requestBody: { content: { 'application/json': { schema, ...more } } } } },
  },
});
const bodyOf = (document: object, files?: Files): unknown =>
  evaluated(described(document, files)).requests['postA']![2];
const object = (properties: object) => ({ required: Object.keys(properties), properties });
const uuid = (n: string) => `00000000-0000-4000-8000-${n.padStart(12, '0')}`;

describe('a body', () => {
  test.each<[object, unknown]>([
    [{ type: 'integer', minimum: 10 }, 10],
    [{ type: 'number', minimum: 1, exclusiveMinimum: true }, 2],
    [{ type: ['null', 'integer'], exclusiveMinimum: 4 }, 5],
    [{ type: 'string', enum: [null, 'x', 'y'], example: 'z' }, 'x'],
    [{ type: 'integer', minimum: 7, multipleOf: 5, example: 8 }, 10],
    [{ type: 'number', minimum: 0, exclusiveMaximum: 1 }, 0.5],
    [{ type: 'number', maximum: 0.4, exclusiveMaximum: true, multipleOf: 0.1 }, 0.3],
    [{ type: 'integer', exclusiveMaximum: -3 }, -4],
    [{ type: 'string', pattern: '^SKU-\\d{4}$', example: 'x' }, 'SKU-1111'],
    [{ type: 'string', pattern: '^\\+?[1-9](?:-\\w+|x){2}\\.(eur|usd)$' }, '1-1-1.eur'],
    [{ type: 'string', pattern: '^\\p{Lu}+-[^a-z]$', minLength: 6 }, 'AAAA-4'],
    [{ type: 'string', pattern: '^(?=.*[A-Z])(?=.*\\d)\\w{8,}$' }, 'Test1234'],
    [{ type: 'string', pattern: '^([A-Z])\\1$' }, 'AA'],
    [{ type: 'string', pattern: '^x[a-z-]+(?<!-)$' }, 'xa'],
    [{ type: 'string', pattern: '^((a{999}){999}){999}$' }, 'FILL-IN'],
    [{ type: 'string', pattern: '[' }, 'FILL-IN'],
    [{ const: 7 }, 7],
    [{ type: 'string', pattern: '^[A-Z]+$', examples: ['EUR'] }, 'EUR'],
    [{ type: 'string', format: 'date' }, '2030-01-01'],
    [{ anyOf: [{ type: 'null' }, { type: 'boolean', default: true }] }, true],
    [{ items: { type: 'integer' }, minItems: 2 }, [1, 1]],
  ])('has for %j the value %j', (schema, value) => {
    expect(bodyOf(posting(object({ field: schema })))).toEqual({ field: value });
  });

  test.each<[string, object, unknown]>([
    ['amount', { type: 'integer' }, 17],
    ['amount', { type: 'integer', maximum: 100 }, 1],
    ['reference', { type: 'string', minLength: 4 }, '0017'],
    ['name', { type: 'string', maxLength: 3 }, 'tes'],
    ['amount', { type: 'number', multipleOf: 0.3 }, 1.2],
    ['amount', { type: 'number', multipleOf: 0.01 }, 17],
    ['email', { type: 'string' }, 'user3@example.com'],
    ['id', { type: 'string', format: 'uuid' }, uuid('17')],
    ['walletId', { type: 'integer' }, 3],
    ['to_wallet_id', { type: 'integer' }, 4],
  ])('has id or key in %s if %j allows that', (name, schema, value) => {
    expect(bodyOf(posting(object({ [name]: schema })))).toEqual({ [name]: value });
  });

  test('takes required fields from its example, and has none that is read-only', () => {
    const schema = object({ size: { type: 'integer' }, id: { readOnly: true } });
    const examples = { one: { value: { size: 9, id: 1, other: 2 } } };
    expect(bodyOf(posting(schema, { examples }))).toEqual({ size: 9 });
  });

  test('follows references to other files, and names the alternative that it takes', () => {
    const schema = {
      oneOf: [{ $ref: 'parts/pets.yaml#/Cat' }],
      discriminator: { propertyName: 'kind' },
    };
    const pets =
      "Cat: { allOf: [$ref: '#/a~1b'] }\na/b: { required: [age], properties: { age: { const: 2 } } }";
    expect(bodyOf(posting(schema), { 'parts/pets.yaml': pets })).toEqual({ kind: 'Cat', age: 2 });
  });

  test('is finite for a recursive schema', () => {
    const self = { $ref: '#/self' };
    const document = {
      ...posting(self),
      self: { allOf: [self, self], ...object({ a: self, b: self, c: self }) },
    };
    expect(JSON.stringify(bodyOf(document)).length).toBeLessThan(5000);
  });

  test('follows no reference out of the project, and says so', () => {
    const outside = join(projectFolder({ 'a.json': '{"example": {"a": 1}}' }), 'a.json');
    const surveyed = described(posting({ $ref: outside }));
    expect(evaluated(surveyed).requests['postA']).toEqual(['post', '/a', {}]);
    expect(surveyed.api!.unresolved).toEqual([outside]);
  });
});

test('Swagger 2 has a base path, bodies and forms as parameters, and its own security', () => {
  const { requests, headers } = evaluated(
    surveyOf({
      'docs/swagger.yml': `swagger: 2.0
basePath: /v2/
security: [login: []]
securityDefinitions: { login: { type: basic } }
paths:
  /pets/{id}:
    put: { parameters: [{ in: body, schema: { required: [age], properties: { age: { type: integer } } } }] }
    post: { parameters: [{ in: formData, name: name, type: string, required: true }] }
    get: { parameters: [{ in: query, name: view, enum: [a b], required: true }, { in: query, name: page }] }
`,
    }),
  );
  expect(requests).toEqual({
    putPetsById: ['put', '/v2/pets/3', { age: 1 }],
    postPetsById: ['post', '/v2/pets/3', new URLSearchParams({ name: '17' })],
    getPetsById: ['get', '/v2/pets/3?view=a%20b'],
  });
  expect(headers).toEqual({ authorization: 'Basic FILL-IN' });
});

test('only an operation with an idempotency key is sent twice', () => {
  const parameters = [{ name: 'Idempotency-Key', in: 'header' }];
  const keyed = evaluated(described({ paths: { '/a': { post: { parameters }, put: {} } } }));
  expect(keyed.requests['postA']).toEqual([
    'post',
    '/a',
    undefined,
    { headers: { 'Idempotency-Key': '17' } },
  ]);
  expect(keyed.idempotent).toEqual(['postA']);
  expect(keyed.nemesis).toEqual(['sweep']);
  expect(evaluated(described(posting(object({ idempotency_key: {} })))).idempotent).toEqual([
    'postA',
  ]);
  const plain = evaluated(described(posting(object({ requestId: {}, idempotent: {} }))));
  expect(plain.idempotent).toBeUndefined();
});

test('what is left out is named with the reason, and writes come first', () => {
  const reads = Array.from({ length: 20 }, (_, n) => [`/r${n}`, { get: {} }] as const);
  const paths = {
    ...Object.fromEntries(reads),
    '/api/v1/healthz': { get: {} },
    '/users/logIn': { post: {} },
    '/authors/{id}/status': { put: { operationId: 'toString' }, delete: {} },
  };
  const surveyed = described({ paths });
  expect(surveyed.api!.actions.at(-1)!.name).toBe('toString2');
  expect(actionRows(surveyed).map((row) => row.join(' | '))).toEqual([
    'actions | 12 of 24 operations | openapi.json',
    'left out | GET /r11 and 8 more | more than 12 actions; writes come first',
    'left out | GET /api/v1/healthz | health checks and the like',
    'left out | POST /users/logIn | logins and the like',
    'left out | DELETE /authors/{id}/status | they would delete what the other actions use',
  ]);
});

const json = (properties: object) => ({
  content: { 'application/json': { schema: object(properties) } },
});

test.each([
  ['post', { 409: {} }, { name: '3', note: '17' }, 'fresh'],
  ['post', { 400: { description: 'Already exists' } }, { name: '3', note: '17' }, 'fresh'],
  ['post', {}, { name: '17', note: 'test' }, undefined],
  ['put', { 409: {} }, { name: '17', note: 'test' }, undefined],
])('a %s with the responses %j sends %j', (method, responses, body, keys) => {
  const operation = { operationId: 'a', requestBody: json({ name: {}, note: {} }), responses };
  const written = evaluated(described({ paths: { '/a': { [method]: operation } } }));
  expect([written.requests['a']![2], written.keys]).toEqual([body, keys]);
});

describe('prepare', () => {
  test.each([
    ['/users/{id}', { headers: { location: 'http://localhost/users/u7/' } }, '/users/u7'],
    ['/users/:userId', { headers: {}, body: { data: { id: 8 } } }, '/users/8'],
    ['/users/{id}', { headers: {}, body: 9 }, '/users/9'],
    ['/users/{username}', { headers: {} }, '/users/90000003'],
  ])('fills %s after the undescribed response %j', async (path, response, expected) => {
    const post = { requestBody: json({ username: {} }) };
    const paths = { '/users': { post }, [path]: { get: {} } };
    const { sent } = await performed(described({ paths }), response);
    expect(sent.at(-1)).toEqual(['get', expected]);
  });

  test('gives an update the id of the object in its path', async () => {
    const post = { responses: { 201: json({ id: {} }) } };
    const put = { requestBody: json({ id: {}, name: {} }) };
    const paths = { '/pets': { post }, '/pets/{petId}': { put } };
    const { sent } = await performed(described({ paths }), { id: 42 });
    expect(sent.at(-1)).toEqual(['put', '/pets/42', { id: 42, name: '17' }]);
  });

  test.each([
    ['/movies', 'movieId', ['movie']],
    ['/statuses', 'status_id', ['status']],
    ['/roles', 'roleSid', []],
  ])('calls %s for the field %s to create %j', (path, field, created) => {
    const paths = { '/a': { post: { requestBody: json({ [field]: {} }) } }, [path]: { post: {} } };
    expect([...described({ paths }).api!.prepared.keys()]).toEqual(created);
  });

  test('creates both ends of a transfer', async () => {
    const post = { requestBody: json({ slug: {} }), responses: { 201: json({ id: {} }) } };
    const transfer = { requestBody: json({ toWalletId: {}, from_wallet_id: {} }) };
    const paths = { '/transfers': { post: transfer }, '/wallets': { post } };
    const surveyed = described({ paths });
    const { sent } = await performed(surveyed, { id: 1 });
    expect(sent.slice(0, 2).map((each) => each[2])).toEqual([
      { slug: '90000003' },
      { slug: '91000003' },
    ]);
    expect(surveyed.api!.actions[0]!.code).toMatch(
      /prepared\.wallet\.id[^]*prepared\.wallet_1\.id/,
    );
  });

  test.each([{ operationId: 'pay' }, { operationRef: '#/paths/~1pay~1%7Bcart%7D/post' }])(
    'follows a link with %j',
    async (target) => {
      const links = { next: { ...target, parameters: { 'path.cart': '$response.body#/a-b/0' } } };
      const paths = {
        '/open': { post: { responses: { 201: { links } } } },
        '/pay/{cart}': { post: { operationId: 'pay' }, get: {} },
      };
      const { sent } = await performed(described({ paths }), { 'a-b': ['c9'] });
      expect(sent.map(([, path]) => path)).toEqual(['/open', '/open', '/pay/c9', '/pay/3']);
    },
  );

  test('creates what paths and fields refer to, parents first, and ends a cycle', async () => {
    const responses = { 201: json({ data: object({ id: {} }) }) };
    const paths = {
      '/visits': { post: { requestBody: json({ petId: { type: 'integer' } }) } },
      '/owners/{id}/pets': { post: { responses } },
      '/owners': {
        post: { requestBody: json({ name: {}, petId: { type: 'integer' } }), responses },
      },
    };
    const { sent } = await performed(described({ paths }), { data: { id: 42 } });
    expect(sent.slice(0, 3)).toEqual([
      ['post', '/owners', { name: '90000003', petId: 3 }],
      ['post', '/owners/42/pets'],
      ['post', '/visits', { petId: 42 }],
    ]);
  });
});

test.each([
  [{ type: 'http', scheme: 'bearer' }, '/login', { authorization: 'Bearer t' }],
  [{ type: 'apiKey', in: 'cookie', name: 'sid' }, '/login', {}],
  [{ type: 'http', scheme: 'basic' }, '/a', {}],
])('with the security %j the first request is to %s', async (own, first, expected) => {
  const post = {
    requestBody: json({ email: {}, password: {} }),
    responses: { 200: json({ jwt: {} }) },
  };
  const paths = { '/login': { post }, '/a': { get: { security: [{ own: [] }] } } };
  const surveyed = described({ paths, components: { securitySchemes: { own } } });
  const { sent, headers } = await performed(surveyed, { jwt: 't' });
  const body = first === '/login' ? [{ email: 'FILL-IN', password: 'FILL-IN' }] : [];
  expect([sent[0]!.slice(1), headers]).toEqual([[first, ...body], expected]);
  expect(evaluated(surveyed).headers === undefined).toBe(first === '/login');
});

test('strings from the file cannot become code', () => {
  const [first] = Object.values(evaluated(described(awkwardApi)).requests);
  expect(first![1]).toMatch(/^\/a'b%22c%60d\$\S+$/);
  expect(Object.entries(first![2] as object)).toEqual([
    [awkwardText, expect.any(String)],
    ['__proto__', 'test'],
    ['choice', awkwardText],
  ]);
});

describe('the file', () => {
  const text = 'openapi: 3.0.0\npaths:\n  /a:\n    post: {}\n';

  test.each([
    'openapi.yml',
    'src/main/resources/api.yaml',
    'doc/bank.swagger.json',
    'spec/v1.yaml',
  ])('is found as %s', (file) =>
    expect(surveyOf({ [file]: text, 'openapitools.json': '{}' })).toMatchObject({
      api: { file },
      parseErrors: [],
    }),
  );

  test.each(['node_modules/a/openapi.yml', 'test/openapi.yml', 'a.yaml'])('is not %s', (file) => {
    expect(surveyOf({ [file]: text }).api).toBeUndefined();
  });

  test('is left out if it is broken, and refused if it was named', () => {
    const folder = projectFolder({ 'openapi.yaml': `${text}  [` });
    expect(surveyProject(folder, []).parseErrors).toEqual([
      { from: 'openapi.yaml', value: expect.stringMatching(/line 5/) },
    ]);
    expect(() => surveyProject(folder, [], { openapi: join(folder, 'openapi.yaml') })).toThrow(
      /^--openapi .*line 5/,
    );
    expect(() => surveyProject(folder, [], { openapi: join(folder, 'none.yaml') })).toThrow(
      /no such file$/,
    );
  });
});
