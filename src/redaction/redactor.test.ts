import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { messageTitle } from '../core/text/log-message.ts';
import { logDialect } from '../sql/tokens.ts';
import { equalIgnoringSecrets, placeholders } from '../core/text/secret-placeholder.ts';
import { redactTitle } from './records.ts';
import { Redactor } from './redactor.ts';
import { redactSql } from './sql.ts';

const masked = (text: string, by = new Redactor()) => by.text(text).replaceAll(placeholders, '#');

/** What is between ‹ and › is hidden, and nothing else. */
test.each([
  'GET /a?api_key=‹x›&page=2&key=7',
  'GET /maps?key=‹AIzaSyD4f8h2kq9›',
  'POST /reset-token/‹9f86d081884c7d65›/confirm',
  'GET /session/‹20270101T221936f8h2kq9›',
  'user%5Bpassword%5D=‹a%20b›&name=ann',
  String.raw`{"id":1,"clientSecret":"‹a \" b›","token_type":"bearer"}`,
  String.raw`{"body":"{\"password\":\"‹a b›\",\"id\":1}"}`,
  '{"tokens":["‹ab12cd34›", "‹ef56ab78›"],"password":"‹cut o›…',
  "{ password: \u001b[32m'‹x›'\u001b[39m }",
  '<Password>‹x›</Password>',
  'Authorization: Bearer ‹ab12cd34›',
  'Authorization: Token ‹ab12cd34›',
  'Cookie: theme=dark; shop=‹ab12cd34›',
  'connect postgres://postgres:‹postgres›@db/postgres',
  'redis://:‹p@ss›@cache:6379',
  'server --password ‹hunter2› --port 1',
  'expired: ‹eyJhbGciOiJIUzI1NiJ9.e30.c2ln›',
  "CREATE USER ann PASSWORD '‹x›' VALID UNTIL 'infinity'",
  String.raw`ALTER ROLE ann PASSWORD E'‹a\'b›'`,
  'ALTER ROLE ann PASSWORD $x$‹b›$x$',
  'CREATE USER ann IDENTIFIED BY "‹x›"',
  'INSERT INTO users (name, password) VALUES ("ann", "‹x›"), (f(1, 2), md5("‹y›"))',
  "UPDATE users SET api_key = '‹it''s›', name = 'ann' WHERE id = 1",
  "STATEMENT:  UPDATE users SET password_hash =\n\t'‹x›'",
  'DETAIL:  Key (name, password)=(ann, ‹x›) already exists.',
  'UPDATE users SET "password" = "excluded"."password", "age" = 3',
  'FATAL:  password authentication failed for user "ann"',
  'cannot read password: permission denied',
  'bad token: AssertionError',
  'at /app/auth/loginController.js, POST /password/reset, http://auth:3000/v1/users',
  'see results/store-session-none/20270101T221936-980Z-7/nodes/n1/stderr.log',
  '{"token":17,"key":"a1b2c3d4","session":"client-3","password":null}',
])('redacts %s', (marked) => {
  const text = marked.replaceAll(/[‹›]/g, '');
  const redactor = new Redactor();
  expect(masked(text, redactor)).toBe(marked.replaceAll(/‹.*?›/g, '#'));
  expect(redactor.text(redactor.text(text))).toBe(redactor.text(text));
});

test.each([
  [
    'SELECT "u"."password", "name" FROM u WHERE "session"."token" = $2 AND "session"."id" = $1',
    [1],
  ],
  ['INSERT INTO "u" ("name", "password", "age") VALUES ($1, $2, $3), ($4, $5, DEFAULT)', [1, 4]],
  ["/* ann's */ UPDATE u SET `secret` = concat(?, ?), n = ? WHERE ? = u.api_key", [0, 1, 3]],
  ['INSERT INTO u (name, password) SELECT * FROM unnest($1, $2)', [0, 1]],
  ['SELECT 1 FROM u WHERE lower(token) IN ($1, $2) LIMIT $3', [0, 1]],
  ['INSERT INTO secrets (id) VALUES ($1)', []],
])('finds the secret parameters of %s', (sql, indexes) => {
  const { names, hide } = new Redactor();
  const { text, parameters } = redactSql(sql, logDialect, names, hide);
  expect([text, [...parameters.keys()]]).toEqual([sql, indexes]);
});

describe('the value of a variable', () => {
  const secret = 'p@ss w"örd/+1';
  const redactor = new Redactor();
  redactor.addPublic(['order-service']);
  redactor.addVariables(
    {
      DB_PASSWORD: secret,
      HOOK: 'https://chat.test/services/T0aB9x8Yz7Qw6',
      UNNAMED: 'k3J9x0Qm7Zp2a',
      PGPASSWORD: 'postgres',
      USE_SECRET: '1',
      QUEUE_PASSWORD: 'order-service',
      APP: 'MyShopBackend',
    },
    'project',
  );

  test('has one placeholder in all its encodings, and when it is truncated', () => {
    const forms = [secret, encodeURIComponent(secret), JSON.stringify(secret).slice(1, -1)];
    const text = [...forms, secret.slice(0, 8)].join(' ');
    expect(redactor.text(`${text}…`)).toMatch(/^(\[secret-\d\])( \1){3}…$/);
  });

  test('is hidden without a secret name if it looks generated', () => {
    expect(masked('/services/T0aB9x8Yz7Qw6 /botk3J9x0Qm7Zp2a', redactor)).toBe('/services/# /bot#');
  });

  test('stays where it is an ordinary word, number or name', () => {
    const text = 'postgres exited with 1 in order-service of MyShopBackend';
    expect(redactor.text(text)).toBe(text);
  });
});

test('hides the parts of a header where they occur alone', () => {
  const redactor = new Redactor();
  redactor.addSecret(`Basic ${btoa('ann:hunter2')}`);
  redactor.addSecret('shop=ab12cd34; Path=/');
  expect(masked(`ann hunter2 ${btoa('ann:hunter2')} ab12cd34`, redactor)).toBe('ann # # #');
});

test('numbers secrets by their order, whatever their values, and takes added names', () => {
  const redactor = new Redactor();
  redactor.names.add(['card_number']);
  expect(redactor.data([{ password: 'a', cardNumber: 42, number: 1 }, { pwd: 'a' }])).toEqual([
    { password: '[secret-1]', cardNumber: '[secret-2]', number: 1 },
    { pwd: '[secret-1]' },
  ]);
});

test.each(['panic: token=ab12cd34 expired', 'panic: no pg://app1:letmein@db', 'panic: pwd=x 7'])(
  'the title of "%s" is the same whether it is redacted before or after',
  (line) => {
    const title = messageTitle(new Redactor().text(line));
    expect(redactTitle(messageTitle(line), new Redactor())).toBe(title);
  },
);

test('a redacted line equals its original, and no line that differs elsewhere', () => {
  const redacted = '{"pwd":"[secret-1]","path":"/a/[secret-2]","n":1}';
  expect(equalIgnoringSecrets('{"pwd":7,"path":"/a/x","n":1}', redacted)).toBe(true);
  expect(equalIgnoringSecrets('{"pwd":7,"path":"/b/x","n":1}', redacted)).toBe(false);
  expect(equalIgnoringSecrets('{"pwd":7,"path":"/a/x","n":2}', redacted)).toBe(false);
});

const pieces = 'password|token|INSERT INTO |VALUES|Key |://|Bearer |$1|$a$|\ud800|%|--|/*'.split(
  '|',
);
const noise = fc.string({
  unit: fc.constantFrom(...pieces, ...String.raw`"'\=:(),[]@ …a1`.split('')),
  maxLength: 30,
});

property.prop([noise, noise])('no context lets a known secret through', (before, after) => {
  const redactor = new Redactor();
  redactor.addSecret('Zq7xZq8y');
  expect(redactor.text(`${before}Zq7xZq8y${after}`)).not.toContain('Zq');
});
