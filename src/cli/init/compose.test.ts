import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { projectFolder, type Files } from '../../config/compose/folder.fixture.ts';
import { init } from './init.ts';

function initialized(services: string, others: Files = {}) {
  const folder = projectFolder({ 'compose.yml': `services:\n${services}`, ...others });
  const { written, rows } = init(folder, undefined, [], new URL('../../../', import.meta.url));
  return { text: readFileSync(written[0]!, 'utf8'), rows: rows.map((row) => row.join(' | ')) };
}

const Dockerfile = 'FROM node:24\nEXPOSE 3000\nCMD ["node", "server.js"]\n';

test('a service and its database run as processes, without the admin console', () => {
  const { text, rows } = initialized(
    '  db: { image: postgres }\n  ui: { image: adminer }\n  api: { build: . }\n',
    { Dockerfile },
  );
  expect(text).toContain("compose: { files: 'compose.yml', exclude: ['ui'] },");
  expect(text).toContain("clients: 'api',");
  expect(text).not.toContain('runtime');
  expect(rows).toContain('role | db | postgres');
  expect(text).toContain('actions: {');
  expect(rows).toContainEqual(expect.stringMatching(/^next \| fill in once or invariants/));
});

test('the members of a cluster are the system, and a helper before them is a job', () => {
  const store = '{ image: my-store:3, depends_on: { prepare: *done }';
  const { text, rows } = initialized(`  prepare:
    image: debian:12
    x-done: &done { condition: service_completed_successfully }
  store1: ${store}, ports: ['7100:7100'] }
  store2: ${store} }
  store3: ${store} }
`);
  expect(rows.slice(1, 3)).toEqual([
    'job | prepare | debian:12',
    'role | store (3 nodes) | my-store:3',
  ]);
  expect(text).toContain("compose: 'compose.yml',");
  expect(text).toContain("clients: 'store',\n  offers: ");
  expect(text).toContain("runtime: 'docker',");
  expect(rows).toContainEqual(expect.stringMatching(/^runtime \| docker \| for prepare, store; /));
});

test('a server that the Compose file lacks is added as a role', () => {
  const { text } = initialized('  db: { image: postgres }\n', { 'server.js': 'app.listen(3000)' });
  expect(text).toMatch(/command: \['node', 'server\.js'\],[^]*dependsOn: \['db'\],/);
  expect(text).toContain('FILL IN: the variables that point it to db:5432');
  expect(text).toContain('ports: { client: 3000 }');
});

test('a service whose port only its .env has gets that', () => {
  const files = { Dockerfile: 'FROM node\nCMD ["node", "a.js"]', '.env': 'PORT=4000' };
  expect(initialized('  api: { build: . }\n', files).text).toContain('ports: { client: 4000 }');
});

test('an OpenAPI file shows that there is a service beside the database', () => {
  const openapi = 'openapi: 3.0.3\npaths: { /orders: { post: {} } }';
  const { text } = initialized('  db: { image: postgres }\n', { 'docs/openapi.yml': openapi });
  expect(text).toMatch(/FILL IN: what starts the service[^]*postOrders: /);
});

test.each([
  ['{ image: "ghcr.io/shopify/toxiproxy:2.12.0" }', '{ image: acme/kv }'],
  ['{ image: "nginx:1", ports: [80] }', '{ image: acme/kv }'],
  ['{ image: "rabbitmq:4" }', '{ image: acme/kv }'],
  ['{ build: ./nginx }', '{ image: acme/kv, build: . }'],
  ['{ build: ., command: node worker.js }', '{ build: . }'],
  ['{ image: acme/load }', '{ image: acme/kv, deploy: { replicas: 5 } }'],
])('clients pass over %s for %s', (first, own) => {
  const files = { Dockerfile, 'nginx/Dockerfile': Dockerfile };
  expect(initialized(`  first: ${first}\n  own: ${own}\n`, files).text).toContain("clients: 'own'");
});

test('a proxy is tested where there is nothing else, and its port is asked for', () => {
  const { text } = initialized('  edge: { image: haproxy }\n');
  expect(text).toMatch(/FILL IN: the port.*\n {2}roles: \{ edge: \{ ports/);
});
