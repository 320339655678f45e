import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { products } from '../../../core/products/catalogue.ts';
import { compose, drafted } from '../cluster/drafted.fixture.ts';
import { folderWith, fullHost } from '../folder.fixture.ts';
import { init } from '../init.ts';
import { type InitOptions, surveyProject } from '../survey.ts';

type Files = Readonly<Record<string, string>>;

function project(files: Files, name?: string): string {
  const { folder, holder } = folderWith(files, name);
  onTestFinished(() => rmSync(holder, { recursive: true }));
  return folder;
}

const initIn = (folder: string, options: InitOptions = {}): string => {
  const dsp = new URL('../../../../', import.meta.url);
  const { written } = init(folder, undefined, [], dsp, { host: fullHost, ...options });
  return readFileSync(written[0]!, 'utf8');
};

const remote = (url: string): Files => ({ '.git/config': `[remote "origin"]\n\turl = ${url}\n` });
const readme = (text: string): Files => ({ 'README.md': text });

const goHttp = { 'go.mod': '', 'main.go': 'func main() {\n  http.ListenAndServe(":80", nil)\n}' };
const goSql = { ...goHttp, 'go.mod': 'github.com/lib/pq v1' };
const django = { 'manage.py': 'django', 'requirements.txt': 'django\npsycopg' };
const badges = '[![build](https://ci.test/cluster/badge.svg)](https://ci.test/runs)\n'.repeat(20);

test.each<[string, Files]>([
  ['an HTTP server with an SQL driver', goSql],
  ['a start script', { 'package.json': '{"scripts":{"start":"node a.js"}}' }],
  ['a service of a Compose file', { 'compose.yml': compose('shop: { image: acme/shop }') }],
  ['FastAPI', { 'requirements.txt': 'fastapi', 'shop/main.py': 'api = FastAPI()' }],
  ['Phoenix', { 'mix.exs': '{:phoenix, "1"}' }],
  ['Spring Boot', { 'pom.xml': 'spring-boot' }],
  ['ASP.NET with a driver', { 'Shop/Shop.csproj': 'Microsoft.NET.Sdk.Web Npgsql' }],
  [
    'a packaged server',
    {
      'package.json': '{"dependencies":{"flags":"1"}}',
      'node_modules/flags/package.json': '{"dependencies":{"koa":"1","mysql2":"1"}}',
    },
  ],
  ['Django, whatever its README says', { ...django, ...readme('For distributed teams.') }],
  ['a licence in the README', { ...goSql, ...readme('Distributed under the MIT licence.') }],
  ['a word in the address of a badge', { ...goSql, ...readme(badges) }],
  ['a name that only contains a product', { ...goSql, ...remote('git@h.test:a/kafka-shop.git') }],
  ['the client of a product', { ...goSql, 'go.mod': 'module a/shop\nminio/minio v1\nlib/pq v1' }],
])('%s gets the draft of a service', (_, files) => {
  expect(drafted(files).text).toContain('defineWorkload');
});

test.each<[string, Files]>([
  ['consensus code beside HTTP and SQL', { ...goSql, 'raft/log.go': '' }],
  ['a library for consensus', { ...goHttp, 'go.mod': 'hashicorp/raft v1\nlib/pq v1' }],
  ['a description and nothing else', { 'a.zig': '', 'README.rst': 'A replicated ledger.' }],
  ['a description after many badges', { 'a.c': '', ...readme(`${badges}A distributed cache.`) }],
  ['gossip and a description', { ...goHttp, 'go.mod': 'hashicorp/serf', ...readme('A cluster.') }],
  ['a folder without code', { 'package.json': '{}', 'tsconfig.json': '{}' }],
])('%s gets the draft of a cluster', (_, files) => {
  expect(drafted(files).text).toContain('offers: ');
});

test.each<[string, Files, RegExp]>([
  ['HTTP alone', goHttp, /only sign is that it serves HTTP \[main\.go\]$/],
  ['a driver alone', { 'go.mod': 'lib/pq' }, /only sign is that it uses a database/],
  ['HTTP and a driver for Redis', { ...goHttp, 'go.mod': 'go-redis' }, /only sign .* HTTP/],
  ['a Dockerfile alone', { Dockerfile: 'FROM acme\nEXPOSE 80 81' }, /replicated system$/],
  ['code that shows nothing', { 'src/main.zig': '' }, /replicated system$/],
  ['a plugin that serves HTTP', { 'pom.xml': '', 'metrics/pom.xml': 'javalin' }, /metrics\/pom/],
  [
    'HTTP and SQL against a description',
    { ...goSql, ...readme('High availability for PostgreSQL') },
    /serves HTTP .*, but its description says "High availability" \[README\.md\]$/,
  ],
  ['HTTP against gossip', { ...goHttp, 'go.mod': 'hashicorp/memberlist' }, /, but its instances/],
  ['HTTP against peers', { ...goHttp, 'app.go': 'flag.String("peers")' }, /other \[app\.go\]/],
  ['Django against consensus', { ...django, 'raft.py': '' }, /, but it has a consensus/],
  ["a product's name", { ...goSql, ...remote('git@h.test:me/vault.git') }, /may be Vault/],
])('%s needs --kind, and nothing is written without it', (_, files, reason) => {
  const folder = project(files);
  const before = readdirSync(folder);
  expect(() => initIn(folder)).toThrow(
    expect.objectContaining({
      code: 'usage',
      message: expect.stringMatching(reason),
      hint: expect.stringMatching(/--kind service .* --kind cluster /),
    }),
  );
  expect(readdirSync(folder)).toEqual(before);
  expect(initIn(folder, { kind: 'service' })).toContain('defineWorkload');
  expect(initIn(project(files), { kind: 'cluster' })).toContain('offers: ');
});

test('--kind overrides strong evidence', () => {
  expect(drafted(django, { kind: 'cluster' }).text).toContain('offers: ');
  const store = { ...goSql, ...remote('https://github.com/minio/minio'), 'raft/log.go': '' };
  expect(drafted(store, { kind: 'service' }).text).toMatch(/postgres\(\)[^]*bin\/server/);
});

test.each<InitOptions>([
  { kind: 'service', client: 'http' },
  { kind: 'service', procfile: 'Procfile' },
  { kind: 'cluster', openapi: 'api.yaml' },
])('rejects the contradiction %j', (options) => {
  const files = { 'api.yaml': 'openapi: 3.0.3\npaths: { /orders: { post: {} } }' };
  expect(() => drafted(files, options)).toThrow(/^--kind \w+ cannot be combined with --/);
});

test('in an unclear project, an existing configuration and a broken file are reported', () => {
  expect(() => drafted({ ...goHttp, 'dsp.config.ts': '' })).toThrow('already exists');
  expect(() => drafted({ ...goHttp, 'package.json': '{' })).toThrow(
    expect.objectContaining({ hint: expect.stringContaining('package.json could not be read') }),
  );
});

test.each<[Files, RegExp]>([
  [
    { ...remote('https://github.com/apache/zookeeper.git'), 'metrics/pom.xml': 'javalin' },
    /stockClient: 'zookeeper'[^]*durability: 'power-loss'[^]*ZooKeeper \| its Git remote/,
  ],
  [
    { ...django, ...remote('git@github.com:RabbitMQ/rabbitmq-server.git') },
    /clientProgram\([^]*product \| RabbitMQ/,
  ],
  [{ ...goSql, 'go.mod': 'module github.com/rqlite/rqlite/v9\nlib/pq' }, /\/db\/execute/],
  [{ ...remote('https://h.test/me/valkey'), 'src/server.c': '' }, /stockClient: 'redis'/],
])('the product in %j gets its client and promises', (files, expected) => {
  const { text, rows } = drafted(files);
  expect(text + rows).toMatch(expected);
});

test('every product is recognised by its repositories', () => {
  for (const product of products)
    for (const path of product.repositories) {
      const surveyed = surveyProject(project(remote(`https://github.com/${path}.git`)), []);
      expect(surveyed.product).toMatchObject({ value: { title: product.title }, isUpstream: true });
    }
});

test("a product's checkout gets its own cluster, and not that of a server which its tests use", () => {
  const files = {
    ...goSql,
    ...remote('https://github.com/minio/minio'),
    'events.yml': compose('k#: { image: apache/kafka }'),
  };
  expect(drafted(files).text).not.toContain('events.yml');
  const own = { 'docs/four.yml': compose('minio#: { image: minio/minio }') };
  expect(drafted({ ...files, ...own }).text).toContain("compose: 'docs/four.yml'");
});

test('a cluster takes a Compose file that runs it, and not one with the servers for its tests', () => {
  const draftWith = (service: string): string => {
    const services = compose('db: { image: postgres }', 'cache: { image: memcached }', service);
    return drafted({ 'src/broker.erl': '', 'compose.yml': services }, { kind: 'cluster' }).text;
  };
  expect(draftWith('broker: { image: acme/broker }')).toMatch(/clients: 'broker',\n {2}offers: /);
  expect(draftWith('queue: { image: redis }')).toContain('localCluster(');
});

test("a folder's name counts for a product, but not against the example for a driver", () => {
  const plugin = { 'pom.xml': '', 'metrics/pom.xml': 'javalin' };
  expect(initIn(project(plugin, 'zookeeper'))).toContain("stockClient: 'zookeeper'");
  const driver = project({ 'package.json': '{"dependencies":{"pg":"8"}}' }, 'postgres');
  initIn(driver);
  expect(readdirSync(driver)).toContain('schema.sql');
});
