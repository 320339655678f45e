import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { projectFolder, type Files } from '../../compose/project/folder.fixture.ts';
import { readProject } from '../../compose/project/project.ts';
import { fullHost } from './folder.fixture.ts';
import { init } from './init.ts';
import type { Host } from './runtime.ts';
import { type InitOptions, surveyProject } from './survey.ts';

function initialized(services: string, others: Files = {}, given: InitOptions = {}) {
  const folder = projectFolder({ 'compose.yml': `services:\n${services}`, ...others });
  const { written, rows } = init(folder, undefined, [], new URL('../../../', import.meta.url), {
    host: fullHost,
    ...given,
  });
  return {
    folder,
    text: readFileSync(written[0]!, 'utf8'),
    rows: rows.map((row) => row.join(' | ')),
  };
}

const Dockerfile = 'FROM node:26\nEXPOSE 3000\nCMD ["node", "server.js"]\n';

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
  expect(text).toMatch(/clients: 'store',.*\n {2}offers: /);
  expect(text).toContain("runtime: 'docker'");
  expect(rows).toContainEqual(expect.stringMatching(/^runtime \| docker \| for prepare, store; /));
});

test('a server that the Compose file lacks is added as a role', () => {
  const { text } = initialized('  db: { image: postgres }\n', { 'server.js': 'app.listen(3000)' });
  expect(text).toMatch(/command: \['node', 'server\.js'\],[^]*dependsOn: \['db'\],/);
  expect(text).toContain("DATABASE_URL: 'postgres://postgres@db/postgres'");
  expect(text).toContain('ports: { client: 3000 }');
});

test('a service gets its port from .env if nothing else names one', () => {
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
  ['{ build: ./dashboard, ports: [3000] }', '{ image: acme/gateway, ports: [8080] }'],
  ['{ build: ./react }', '{ image: registry.acme.test/express-admin, ports: [8080] }'],
  ['{ image: acme/relay, ports: [25] }', '{ image: acme/shop, ports: [8080] }'],
  ['{ image: "wordpress:6-fpm", expose: [9000] }', '{ image: nginx, ports: [80] }'],
  ['{ image: acme/load }', '{ image: acme/kv, deploy: { replicas: 5 } }'],
])('clients pass over %s for %s', (first, own) => {
  const files = {
    Dockerfile,
    'nginx/Dockerfile': 'FROM nginx\nEXPOSE 80',
    'dashboard/Dockerfile': 'FROM grafana/grafana',
    'react/Dockerfile': Dockerfile,
    'react/package.json': '{"dependencies":{"react-dom":"19"}}',
  };
  expect(initialized(`  first: ${first}\n  own: ${own}\n`, files).text).toContain("clients: 'own'");
});

test('a proxy is tested where there is nothing else, and its port is asked for', () => {
  const { text } = initialized('  edge: { image: haproxy }\n', {}, { kind: 'cluster' });
  expect(text).toMatch(/FILL IN: the port.*\n {2}roles: \{ edge: \{ ports/);
});

const db = '  db: { image: postgres }\n';
const built = `${db}  api: { build: . }\n`;

test('two instances of a web service get actions, at their HTTP port', () => {
  const web = '{ image: acme/shop, ports: [25, 80] }';
  const { text } = initialized(`  web1: ${web}\n  web2: ${web}\n${db}`);
  expect(text).toContain('web: { ports: { client: 80, others: { port25: 25 } } }');
  expect(text).toContain("// create: 'SELECT reference FROM orders',");
  expect(text).not.toContain('which of these');
});

test('ambiguous candidates are listed, unless the user has chosen one', () => {
  const services = '  orders: { image: a, ports: [80] }\n  users: { image: b, ports: [81] }\n';
  expect(initialized(services).text).toMatch(/FILL IN: which.*\n.*orders \(a, port 80\)\n.*users /);
  const { text } = initialized(services, {}, { clients: 'users' });
  expect(text).toContain("clients: 'users'");
  expect(text).not.toContain('which of these');
});

const asService: InitOptions = { kind: 'service' };

test.each<[Files, RegExp, InitOptions?]>([
  [
    { 'go.mod': '', '.env.example': 'DB_HOST=x' },
    /DB_HOST: 'db'[^]*FILL IN: what starts/,
    asService,
  ],
  [{ 'pom.xml': 'spring-boot' }, /jdbc:postgresql:\/\/db:5432\/postgres[^]*java -jar/],
  [{ 'backend/manage.py': 'django' }, /workingFolder: 'backend'[^]*migrate: [^]*runserver/],
  [{ Dockerfile }, /build: \{ context: '\.' \}[^]*runtime: 'docker'/, asService],
])('the application of %j is tested, and not its database', (files, expected, given) => {
  expect(initialized(db, files, given).text).toMatch(expected);
});

test('no application is added beside the images that are built from it', () => {
  const files = { 'package.json': '{"name":"shop"}', 'pom.xml': '' };
  expect(initialized('  edge: { image: acme/shop-edge }\n', files).text).not.toContain('...app');
});

test.each([
  ['a@b', 'a%40b'],
  ['${SHOP_PASSWORD}', 'FILL-IN'],
])('the password %s is written as %s', (password, written) => {
  const services = `  db: { image: postgres, environment: { POSTGRES_PASSWORD: "${password}" } }\n`;
  const { text } = initialized(services, { 'server.js': '', '.env': 'SHOP_PASSWORD=hunter2' });
  expect(text).toContain(`'postgres://postgres:${written}@db/postgres'`);
});

const scripts = { start: 'node a.js', 'migrate:undo': 'a', 'db:migrate': 'b', seed: 'c' };
const scripted = { Dockerfile, 'package.json': JSON.stringify({ scripts }) };

test('scripts that migrate and seed become jobs with the variables of their service', () => {
  const api = '{ build: ., container_name: shop, deploy: { replicas: 2 }, environment: [A=b] }';
  const { folder, text } = initialized(`${db}  api: ${api}\n`, scripted);
  expect(text).toContain("compose: ['compose.yml', 'compose.dsp.yaml'],");
  const job = { isJob: true, replicas: 1, aliases: [], environment: { A: 'b' } };
  expect(readProject(['compose.yml', 'compose.dsp.yaml'], folder).services.slice(1)).toMatchObject([
    { name: 'api', dependsOn: ['seed'], replicas: 2 },
    { ...job, command: ['npm', 'run', 'db:migrate'], dependsOn: ['db'] },
    { ...job, command: ['npm', 'run', 'seed'], dependsOn: ['migrate'] },
  ]);
});

test.each([
  `${built}  schema: { build: ., command: "npm run db:migrate" }\n`,
  `${db}  api: { build: ., entrypoint: /boot.sh }\n`,
  '  api: { build: . }\n',
])('no job is added to %j', (services) => {
  const files = { ...scripted, 'docker/boot.sh': 'npm run db:migrate' };
  expect(initialized(services, files).text).not.toContain('compose.dsp.yaml');
});

const withDriver = {
  Dockerfile,
  'package.json': JSON.stringify({ scripts, dependencies: { pg: '8' } }),
};

test('a service whose database is missing gets it, and so do its jobs and workers', () => {
  const services = `  api: { build: ., depends_on: [cache] }
  worker: { build: ., command: node worker.js }
  cache: { image: redis }\n`;
  const { folder, rows } = initialized(services, withDriver);
  expect(rows).toContain('role | db | postgres, for package.json (pg)');
  const environment = { DATABASE_URL: 'postgres://postgres@db/postgres' };
  expect(readProject(['compose.yml', 'compose.dsp.yaml'], folder).services).toMatchObject([
    { name: 'api', dependsOn: ['cache', 'seed'], environment },
    { name: 'worker', dependsOn: ['seed'], environment },
    { name: 'cache' },
    { name: 'db', image: 'postgres:17' },
    { name: 'migrate', dependsOn: expect.arrayContaining(['db']), environment },
    { name: 'seed', environment },
  ]);
});

test('an added application gets a missing database as a role', () => {
  expect(initialized('  cache: { image: redis }\n', withDriver).text).toMatch(
    /defineWorkload, postgres \}[^]*db: postgres\(\),[^]*dependsOn: \['cache', 'db'\]/,
  );
});

test.each([db, '  store: { image: acme/store, ports: [5432] }\n', '  store: { image: mysql }\n'])(
  'no database is added beside %j',
  (other) => {
    const { rows } = initialized(`  api: { build: . }\n${other}`, withDriver);
    expect(rows.join()).not.toContain('for package.json (pg)');
  },
);

test.each<[Partial<Host>, string, boolean, RegExp]>([
  [{ isLinux: false, hasDocker: false }, 'node', true, /only on Linux\nnext \| install Docker/],
  [{ installed: [] }, 'node', true, /PostgreSQL is not installed/],
  [{ allowsNamespaces: false }, 'node', true, /forbids user namespaces/],
  [{}, 'python', true, /docker \| for api/],
  [{ hasDocker: false }, 'python', false, /build or install api/],
  [{ hasDocker: false, installed: [] }, 'node', false, /apt-get install postgresql/],
])('on a host with %j a service from %s uses Docker: %s', (host, base, usesDocker, row) => {
  const given = { host: { ...fullHost, ...host } };
  const { text, rows } = initialized(built, { Dockerfile: `FROM ${base}` }, given);
  expect(text.includes("runtime: 'docker'")).toBe(usesDocker);
  expect(rows.join('\n')).toMatch(row);
});

test.each([
  ['pgvector/pgvector:pg17', true],
  ['postgres:17', false],
  ['axllent/mailpit', false],
])('a Node.js service beside %s uses Docker: %s', (image, usesDocker) => {
  const { text } = initialized(`  other: { image: "${image}" }\n  api: { build: . }\n`, {
    Dockerfile,
  });
  expect(text.includes("runtime: 'docker'")).toBe(usesDocker);
});

test('samples stand in for the env files that a fresh checkout lacks', () => {
  const samples = { '.env.example': 'SHOP_PORT=81', 'api.env.example': '' };
  const api = '  api: { image: a, ports: ["${SHOP_PORT}"], env_file: [api.env, keys.env] }\n';
  const steps = (services: string) =>
    initialized(services, samples).rows.filter((row) => row.endsWith('needs it'));
  expect(steps(api).map((row) => row.split(' | ')[1])).toEqual([
    'cp .env.example .env',
    'cp api.env.example api.env',
    'create keys.env',
  ]);
  expect(steps('  api: { image: a }\n')).toEqual([]);
});

test.each(['docker/compose.yaml', 'docker-compose.dev.yml'])('%s is found', (file) => {
  expect(surveyProject(projectFolder({ [file]: `services:\n${db}` }), []).compose?.file).toBe(file);
});

test('a profile is chosen if no service runs without one', () => {
  const services = `  my: { image: mysql, profiles: [my] }
  pg: { image: postgres, profiles: [pg] }
  ui: { image: adminer, profiles: [ui], depends_on: [pg] }\n`;
  const { text, rows } = initialized(services, { 'server.js': '' });
  expect(text).toMatch(/postgres@pg[^]*profiles pg, my, ui to enable.*\n.*profiles: \['pg'\]/);
  expect(rows).toContain('profile | pg | FILL IN: or my, ui');
  expect(initialized(services + db, { 'server.js': '' }).text).not.toContain('profiles');
});

test.each([
  ['properties', '# spring.profiles.active=x\nspring.profiles.active=h2,jpa\na=b', 'jpa,postgres'],
  ['properties', 'spring.profiles.active=${PROFILES:mysql, jpa}', 'jpa,postgres'],
  ['properties', 'spring.profiles.active=@chosen@', 'postgres'],
  ['yml', 'spring:\n  profiles:\n    active: [h2, "jpa"]\n  a: b', 'jpa,postgres'],
  ['yaml', 'spring:\n  profiles:\n    active:\n      - h2\n      - jpa\n---\na: b', 'jpa,postgres'],
])('Spring Boot with the %s %j gets the profiles %s', (ending, settings, profiles) => {
  const stem = 'src/main/resources/application';
  const files = { 'pom.xml': 'spring-boot', [`${stem}.${ending}`]: settings };
  expect(initialized(db, { ...files, [`${stem}-postgres.${ending}`]: '' }).text).toContain(
    `SPRING_PROFILES_ACTIVE: '${profiles}'`,
  );
  expect(initialized(db, files).text).not.toContain('SPRING_PROFILES_ACTIVE');
});
