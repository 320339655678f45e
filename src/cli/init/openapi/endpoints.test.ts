import { expect, test } from 'vitest';
import { projectFolder } from '../../../compose/project/folder.fixture.ts';
import { writingOperationsOf } from './endpoints.ts';

const text = `swagger: 2.0
basePath: /api/v1
paths:
  /orders: { get: {}, post: {} }
  /orders/:id: { patch: {}, delete: {} }
  /login#form: { put: { deprecated: true } }
`;

const operations = [
  { method: 'POST', path: '/api/v1/orders' },
  { method: 'PATCH', path: '/api/v1/orders/{id}' },
  { method: 'DELETE', path: '/api/v1/orders/{id}' },
  { method: 'PUT', path: '/api/v1/login' },
];

test('lists every writing operation of the file that is found or named', async () => {
  const folder = projectFolder({ 'openapi.json': '{', 'docs/api.yml': text, 'v1.tmpl': text });
  expect(await writingOperationsOf(folder)).toEqual({ file: 'docs/api.yml', operations });
  expect(await writingOperationsOf(folder, 'v1.tmpl')).toEqual({ file: 'v1.tmpl', operations });
});

test('a missing or broken file is an error only if it was named', async () => {
  const folder = projectFolder({ 'openapi.yaml': `${text}  [` });
  expect(await writingOperationsOf(folder)).toBeUndefined();
  await expect(writingOperationsOf(folder, 'openapi.yaml')).rejects.toThrow(
    /^the OpenAPI file openapi.yaml: .*line 7/,
  );
  await expect(writingOperationsOf(folder, 'a.yaml')).rejects.toThrow(
    'the OpenAPI file a.yaml: no such file',
  );
});
