import { expect, test } from 'vitest';
import { compose, drafted } from '../drafted.fixture.ts';

const fromFile = "password: read('key.txt').trimEnd()";
const leftOpen = "password: process.env['STORE_PASSWORD'] /* FILL IN";

const draftWith = (service: string, files: Record<string, string> = {}): string =>
  drafted({
    'compose.yml': `${compose(`n#: { ${service}, secrets: [key] }`)}secrets: { key: { file: key.txt } }`,
    'key.txt': 'hunter2\n',
    ...files,
  }).text;

test.each([
  ['redis-server --requirepass "$(cat /run/secrets/key)"', fromFile],
  ["P=$(cat /run/secrets/key || echo x); echo 'requirepass '$P | redis-server -", fromFile],
  ['redis-server --requirepass $WORD', "password: 'open'"],
  ['P=${P:-spare}\nredis-server --requirepass ${P}', "password: 'spare'"],
  ['echo requirepass __WORD__ > template; redis-server', "password: 'open'"],
  ['redis-server --requirepass $(cat /run/secrets/key | base64)', leftOpen],
  ['redis-server --requirepass `hostname`', leftOpen],
  ['redis-server --requirepass a-${WORD}', leftOpen],
])('follows the password in %j', (script, expected) => {
  const service =
    'image: redis, command: /go.sh, volumes: ["./go.sh:/go.sh"], environment: [WORD=open]';
  const text = draftWith(service, { 'go.sh': script });
  expect(text).toContain(expected);
  expect(text).not.toContain('hunter2');
});

test.each([
  ['image: mysql, environment: [MYSQL_ROOT_PASSWORD_FILE=/run/secrets/key]', fromFile],
  ['image: mysql, environment: [MYSQL_ALLOW_EMPTY_PASSWORD=1]', "stockClient: 'mysql'"],
  ['image: acme/patroni', leftOpen],
  ['image: zalando/spilo-16', "password: 'zalando'"],
])('drafts the login for %s', (service, expected) => {
  expect(draftWith(service)).toContain(expected);
});

test("takes the login of NATS's clients, and not that of its routes or its system account", () => {
  const text = draftWith('image: nats, command: -c /c/main.conf, volumes: ["./c:/c"]', {
    'c/main.conf': 'cluster { authorization { user: route, password: a } }\ninclude users.conf',
    'c/users.conf':
      'accounts { $SYS { users: [{user: sys, pass: b}] }, A { users: [{user: app, pass: c}] } }',
  });
  expect(text).toContain("user: 'app', password: 'c'");
});
