import { expect, test } from 'vitest';
import type { ProtocolName } from '../core/model/exchange.ts';
import { redactionScope, redactor } from '../redaction/current.ts';
import { redactExchange } from './redact-exchange.ts';

/** Takes and returns `text | parameter | … → result`. */
function redacted(protocol: ProtocolName, line: string, connection = 1): string {
  const [request = '', result = ''] = line.split(' → ');
  const [text = '', ...parameters] = request.split(' | ');
  const error = result.startsWith('ERROR') && { isError: true as const };
  const shown = redactExchange({ protocol, connection, text, parameters, result, ...error });
  return [shown.text, ...shown.parameters].join(' | ') + (result && ` → ${shown.result}`);
}

test.each<[ProtocolName, string]>([
  [
    'postgresql',
    "INSERT INTO u (name, password) VALUES ($1, $2) RETURNING name, password AS p | 'ann' | '«abc»' → INSERT 1: name='ann', p='«abc»'",
  ],
  ['postgresql', "UPDATE u SET password = $1 | '«row»' → ERROR: rows have (ann, «row»)"],
  ['postgresql', String.raw`UPDATE u SET dir = 'c:\', password = E'«a\'b»', n = 1`],
  [
    'postgresql',
    "SELECT * FROM u → 2 rows: a='x, b=''', User_passwordHash='«a'', b»…'; ?=«5», ?column?=1",
  ],
  ['postgresql', 'SELECT 1 FROM s s1_0 JOIN u u1_0 ON s1_0.session_id=u1_0.id WHERE token=$1 | 17'],
  [
    'postgresql',
    `SELECT * FROM "authtoken_token" WHERE "key" = '«9944b09199c6»' → id=7, user_id='ann12345'`,
  ],
  [
    'postgresql',
    "SELECT * FROM django_session → session_key='«k3j2»', session_data='«.eJxVjEsOw:1r»'",
  ],
  ['postgresql', "SELECT * FROM items WHERE key = '9944b09199c6' → data='.eJxVjEsOw:1r'"],
  [
    'postgresql',
    "SELECT * FROM settings WHERE name = $1 | 'app.secret' → name='app.secret', content='«f00d1234»'",
  ],
  [
    'postgresql',
    `INSERT INTO u VALUES ($1, $2) | '«$2b$12$${'aB3/'.repeat(13)}»' | '{"apiKey":"«x»"}'`,
  ],
  ['postgresql', "DO $$ BEGIN CREATE ROLE a PASSWORD '«abc»'; END $$ -- secret=«x»"],
  ['postgresql', "SELECT 1 /*route='/a',api_key='«x»'*/"],
  ['mysql', 'UPDATE u SET `password` = "«a b»", n = ? WHERE api_key = ? | 1 | \'«x»\''],
  ['mysql', String.raw`INSERT INTO log VALUES ('{\"password\":\"«x»\"}')`],
  ['postgresql', "WITH v (n, sid) AS (VALUES ($1, $2)) SELECT 1 | 'ab12cd34' | '«Zk39dkQx»'"],
  ['postgresql', "WITH v AS (SELECT n FROM access_tokens) SELECT '1 week' FROM v"],
  ['redis', 'AUTH «ann» «abc» → OK'],
  ['redis', 'HSET user:7 name ann password «abc» → 2'],
  ['redis', "HGETALL user:7 → ['name', 'ann', 'password', «1234», 'n', 5]"],
  ['redis', "GET password:7 → '«abc»'"],
  ['redis', `SET sess:«Zk3-9dkQ» '«{"user":7}»' EX 60 → OK`],
  ['redis', 'GET :1:django.contrib.sessions.cache«k3j2h4g5» → nil'],
  ['redis', "KEYS '*' → ['spring:session:sessions:«3f2a-77b1»']"],
  ['redis', 'EVALSHA f00d1234 1 token:7 «Zk39dkQx» → 1'],
  ['redis', 'SET order:Zk39dkQx 17 → OK'],
  [
    'http',
    `POST /login?api_key=«x»&n=1 | {"user":"ann","password":"«a b»"} → 200 {"token":"«Zk39dkQx»…`,
  ],
  ['http', 'POST /login | --b Content-Disposition: form-data; name="password"\r\n\r\n«a b»\r\n--b'],
])('hides exactly the marked values: %s, %s', (protocol, marked) => {
  using _ = redactionScope();
  const shown = redacted(protocol, marked.replaceAll(/[«»]/g, ''));
  expect(shown.replaceAll(/\[secret-\d+\]/g, '█')).toBe(marked.replaceAll(/«.*?»/g, '█'));
});

test('the reply to EXEC is as secret as the commands that its connection has queued', () => {
  using _ = redactionScope();
  redacted('redis', 'GET password:7 → QUEUED');
  const replies = [2, 1, 1].map((connection) => redacted('redis', "EXEC → ['a']", connection));
  expect(replies).toEqual(["EXEC → ['a']", "EXEC → ['[secret-1]']", "EXEC → ['a']"]);
});

test('configured and learned secrets are hidden in other traffic, which teaches the history none', () => {
  using _ = redactionScope();
  redactor().names.add(['iban']);
  redactor().addSecret('fromTheEnv1');
  redacted('postgresql', "SELECT * FROM u → iban='DE0212030000'");
  expect(redacted('redis', 'SET DE0212030000 fromTheEnv1')).toBe('SET [secret-1] [secret-2]');
  expect(redactor().text('DE0212030000 fromTheEnv1')).toBe('DE0212030000 [secret-2]');
});

test('secrets beyond the limit are hidden without being remembered', () => {
  using _ = redactionScope();
  for (let i = 0; i < 20_000; i++) redactor().hide(`p${i}`, 'always');
  expect(redacted('redis', 'AUTH p0 another')).toBe('AUTH [secret-1] [secret-0]');
});
