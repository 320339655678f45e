import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Files, projectFolder } from '../../../compose/project/folder.fixture.ts';
import { fullHost } from '../folder.fixture.ts';
import { init } from '../init.ts';
import { ProjectTree } from '../project-tree.ts';
import { surveyTraffic } from './survey.ts';

const surveyed = (files: Files) =>
  surveyTraffic(new ProjectTree(projectFolder(files)), { folder: '.', port: 8000 });

/** Each suite as its command, followed by its port and its obstacle if it has them. */
const offered = (files: Files): string[] =>
  surveyed(files).suites.map(({ command, port, obstacle }) =>
    [command, port, obstacle].filter(Boolean).join(' | '),
  );

const scripts = (all: object, devDependencies = {}): string =>
  JSON.stringify({ scripts: all, devDependencies });
const posting = (base: string): string => `await fetch(${base} + '/a', { method: 'POST' });`;
const apiTest = {
  'package.json': scripts({ 'test:api': 'node --test test/api.test.js', test: 'node --test' }),
  'test/api.test.js': posting('process.env.BASE_URL'),
};

describe('tests in source files', () => {
  test.each([
    ['process.env.BASE_URL', 'npm run test:api'],
    ["(process.env.SHOP ?? 'http://localhost:3000/v1')", 'SHOP="$BASE_URL/v1" npm run test:api'],
    ["process.env['API_URL']", 'API_URL="$BASE_URL" npm run test:api'],
    ["'http://localhost:3000'", 'npm run test:api | 3000'],
    ['`http://localhost:${process.env.PORT ?? 4000}`', 'PORT=4000 npm run test:api | 4000'],
    ['`http://localhost:${process.env.PORT}`', 'PORT="${BASE_URL##*:}" npm run test:api'],
  ])('with the address %s run as %s', (base, expected) => {
    expect(offered({ ...apiTest, 'test/api.test.js': posting(base) })).toEqual([expected]);
  });

  test.each<[Files, string]>([
    [
      {
        'package.json': scripts(
          { 'test:e2e': 'start-server-and-test start 3000 jest' },
          { jest: '1' },
        ),
        'e2e/a.spec.ts':
          "import request from 'supertest';\nimport { url } from './url';\nrequest(url).post('/a')",
        'e2e/url.ts': 'export const url = process.env.BASE_URL;',
      },
      'npx jest e2e/a.spec.ts',
    ],
    [
      {
        'tests/conftest.py': 'client = TestClient(app)',
        'tests/test_unit.py': "client.post('/a')",
        'tests/live/conftest.py': 'import httpx\nurl = os.getenv("SHOP_API_URL")',
        'tests/live/test_orders.py': "client.post('/a')",
      },
      'SHOP_API_URL="$BASE_URL" python3 -m pytest tests/live/test_orders.py',
    ],
    [
      { 'e2e/a_test.go': '//go:build e2e\nhttp.Post(os.Getenv("BASE_URL"), a, b)' },
      'go test -count=1 -tags e2e ./e2e',
    ],
    [
      { 'pom.xml': '', 'src/test/java/OrdersIT.java': 'import io.restassured.*;\npost("/a");' },
      'mvn test -Dtest=OrdersIT | 8080',
    ],
    [
      {
        'build.gradle': '',
        'src/test/java/ApiRunner.java': 'import com.intuit.karate.junit5.Karate;',
        'src/test/java/karate-config.js': "baseUrl: 'http://localhost:9000'",
      },
      'gradle cleanTest test --tests ApiRunner | 9000',
    ],
    [{ 'smoke.sh': 'curl -X POST "$BASE_URL/a"' }, 'bash smoke.sh'],
    [
      { 'e2e/test_a.py': 'import requests\nrequests.post(config.url())' },
      'python3 -m pytest e2e/test_a.py | make the tests send their requests to BASE_URL',
    ],
  ])('%j run as %s', (files, expected) => {
    expect(offered(files)).toEqual([expected]);
  });

  test.each([
    'test("adds", () => expect(1 + 1).toBe(2));',
    `// ${posting('process.env.BASE_URL')}`,
    `import nock from 'nock';\n${posting("'http://localhost:3000'")}`,
    `process.env.API_URL = 'http://a';\n${posting('process.env.API_URL')}`,
    posting("'https://api.example.com'"),
    posting('process.env.MAIL_API_URL'),
    'await fetch(process.env.BASE_URL);',
  ])('a script called test:api is not enough for %j', (code) => {
    expect(offered({ ...apiTest, 'test/api.test.js': code })).toEqual([]);
  });

  test.each([
    [
      'test/api.test.js',
      "import r from 'supertest';\nrequest(app).post('/a').set('Origin', 'http://localhost:3000')",
      /supertest/,
    ],
    ['test/api.test.js', `app.listen(3000);\n${posting("'http://localhost:3000'")}`, /own server/],
    [
      'tests/test_a.py',
      'import httpx\nTestClient(app, "http://localhost:8000").post("/a")',
      /TestClient/,
    ],
    [
      'src/test/java/ATest.java',
      'import io.restassured.*;\n@SpringBootTest post("/a")',
      /own server/,
    ],
    ['src/test/java/ATest.java', 'MockMvc mvc;', /MockMvc/],
    ['spec/requests/a_spec.rb', "describe 'a', type: :request", /Rails/],
  ])('%s with %j cannot be recorded', (from, code, reason) => {
    expect(surveyed({ [from]: code })).toMatchObject({
      suites: [],
      inProcess: { from, value: expect.stringMatching(reason) },
    });
  });
});

describe('browser tests', () => {
  const local = "baseURL: 'http://localhost:3000'";
  const server = "webServer: { command: 'npm start', url: 'http://localhost:3000'";

  test.each([
    ['baseURL: process.env.BASE_URL', 'npm run e2e'],
    [local, 'npm run e2e | 3000'],
    [`${local}, ${server}, reuseExistingServer: true }`, 'npm run e2e | 3000'],
    [`${local}, ${server}, reuseExistingServer: !process.env.CI }`, 'CI= npm run e2e | 3000'],
    [`${local}, ${server} }`, 'npm run e2e | 3000 | set reuseExistingServer: true in webServer'],
    [
      'baseURL: process.env.APP_URL, webServer: process.env.APP_URL ? undefined : {}',
      'APP_URL="$BASE_URL" npm run e2e',
    ],
    [
      "baseURL: 'https://staging.example.com', a: process.env.API_URL",
      'npm run e2e | set baseURL to process.env.BASE_URL',
    ],
  ])('Playwright with %s runs as %s', (config, expected) => {
    const files = {
      'package.json': scripts({ ui: 'playwright test --ui', e2e: 'playwright test' }),
      'playwright.config.ts': config,
      'tests/a.spec.ts': "page.goto('/')",
    };
    expect(offered(files)).toEqual([expected]);
    expect(offered({ ...files, 'tests/a.spec.ts': 'mount(Button)' })).toEqual([]);
  });

  test.each([
    ['', 'CYPRESS_BASE_URL="$BASE_URL" npx cypress run'],
    ["api: 'http://localhost:3000'", 'CYPRESS_BASE_URL="$BASE_URL" npx cypress run | 3000'],
    ["reset: 'pkill shop'", expect.stringMatching(/restarting the server$/)],
  ])('Cypress with %j runs as %s', (setting, expected) => {
    const files = {
      'cypress.config.js': `baseUrl: 'http://localhost:3000',\n${setting}`,
      'cypress/e2e/a.cy.js': "cy.visit('/')",
    };
    expect(offered(files)).toEqual([expected]);
  });

  test("those of a separate front end keep their address, and get the application's port", () => {
    const { suites } = surveyed({
      'ui/package.json': scripts({}, { vite: '7' }),
      'ui/playwright.config.ts': "baseURL: 'http://localhost:5173', webServer: {}",
      'ui/tests/a.spec.ts': "page.goto('/')",
    });
    expect(suites).toMatchObject([
      { command: 'cd ui && npx playwright test', port: 8000, condition: expect.any(String) },
    ]);
  });
});

const collection = (raw: string): string =>
  JSON.stringify({
    info: { schema: 'https://schema.getpostman.com/json/collection/v2.1.0/collection.json' },
    item: [{ request: { method: 'POST', url: { raw } } }],
    variable: [{ key: 'host', value: 'https://example.com/api' }],
  });

test.each<[Files, unknown]>([
  [
    { 'my api.json': collection('{{host}}/a') },
    `npx newman run 'my api.json' --env-var host="$BASE_URL/api"`,
  ],
  [{ 'api.json': collection('localhost:3000/a') }, 'npx newman run api.json | 3000'],
  [
    { 'api.json': collection('https://example.com/a') },
    expect.stringMatching(/start its URLs with/),
  ],
  [
    {
      'api.json': collection('{{U}}/a'),
      'run.sh': 'APIURL=${APIURL:-https://a.example/v2}\nnewman run api.json',
    },
    'APIURL="$BASE_URL/v2" bash run.sh',
  ],
  [{ 'http/a.hurl': 'POST {{host}}/a' }, 'hurl --test --variable host="$BASE_URL" http'],
  [{ 'a.hurl': 'POST http://{{host}}/a' }, 'hurl --test --variable host="${BASE_URL#http://}" .'],
  [
    {
      'api/bruno.json': '{}',
      'api/a.bru': 'post {\n  url: {{base}}/a\n}',
      'api/environments/Live.bru': 'vars {\n  base: https://example.com\n}',
      'api/environments/Local.bru': 'vars {\n  base: http://localhost:3000/v1\n}',
    },
    'cd api && npx @usebruno/cli run -r --env Local --env-var base="$BASE_URL/v1"',
  ],
])('the collection %j runs as %s', (files, expected) => {
  expect(offered(files)).toEqual([expected]);
});

test.each([
  ['traffic.har', 'https://shop.example.com/a', true],
  ['docs/session.har', 'http://localhost:3000/a', true],
  ['test/recordings/payments.har', 'https://pay.example.com/a', false],
])('%s with a request to %s is a recording of the application: %s', (file, url, isOwn) => {
  const har = JSON.stringify({ log: { entries: [{ request: { url } }] } });
  expect(surveyed({ [file]: har, 'empty.har': '{}' }).recording).toBe(isOwn ? file : undefined);
});

describe('dsp init', () => {
  function initialized(files: Files) {
    const folder = projectFolder({ 'server.js': '', ...files });
    const dsp = new URL('../../../../', import.meta.url);
    const { written, rows } = init(folder, undefined, [], dsp, { host: fullHost });
    const commands = rows.map(([, value]) => value!).filter((value) => value.startsWith('npx '));
    return { text: readFileSync(written[0]!, 'utf8'), rows, commands };
  }

  test('configures the tests, and offers them before any action', () => {
    const { text, commands } = initialized(apiTest);
    expect(text).toMatch(/^ {2}traffic: \{ command: 'npm run test:api' \},$/m);
    expect(commands).toEqual([
      'npx dsp explore --depth first',
      'npx dsp explore',
      'npx dsp test',
      'npx dsp init --kind cluster',
    ]);
  });

  test('does not enable tests that would reach another server', () => {
    const { text, commands } = initialized({ 'api.json': collection('https://example.com/a') });
    expect(text).toMatch(/FILL IN: for api\.json, start its URLs.*\n {2}\/\/ traffic: /);
    expect(text).not.toMatch(/^ *traffic/m);
    expect(commands).toContain('npx dsp record');
  });

  test('says in one line why tests in process are not offered', () => {
    const { text, rows } = initialized({ 'a.test.js': "require('supertest'); request(app)" });
    expect(text).not.toContain('traffic');
    expect(rows).toContainEqual([
      'tests',
      'cannot be recorded',
      'a.test.js calls the application in process (supertest); use dsp record',
    ]);
  });
});
