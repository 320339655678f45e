import { inspect } from 'node:util';
import { fc, test as property } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { scaled } from '../../test/support/size.ts';
import { messageTitle } from '../core/text/log-message.ts';
import { redactionScope } from './current.ts';
import { redactExchange } from '../wire/redact-exchange.ts';
import { redactLines } from './log-lines.ts';
import { placeholders } from '../core/text/secret-placeholder.ts';
import { redactTitle } from './records.ts';
import { Redactor } from './redactor.ts';

const inLog = (text: string, by = new Redactor()): string =>
  [...redactLines(text.split('\n'), by)].join('\n');

/** What is between ‹ and › is hidden, and nothing else. */
const messages = [
  'DETAIL:  Failing row contains (1, ‹ann›, -1.50, null, t, 2026-01-31 10:00:00.5+00, ‹123456789›).',
  'DETAIL:  Failing row contains (1, ‹a›, ‹b). c›\n\t‹"d\'e\\f›, ‹{"a": "(b)."}›, ‹\\x6162›, 5).',
  'Detail: Failing row contains (1, ‹a›).\n\tat org.postgresql.Query.run(Query.java:1).',
  "Failing row contains (1, ‹Duplicate entry 'a' for key 'b'›, ‹x›).",
  'Failing row contains (1, ‹cut o›…',
  'Failing row contains (id, password, note) = (7, ‹1234›, paid).',
  'Partition key of the failing row contains (api_key) = (‹abc›).',
  'Partition key of the failing row contains (region) = (north).',
  'Key (password)=(‹a, b) c›\n\t‹d.›) already exists.',
  'Key (id, lower(secret::text))=(7, ‹abc›) is not present in table "t".',
  'Key ("passwordHash")=(‹abc›) is still referenced from table "c".',
  'Key (id, secret)=(1, ‹a›) conflicts with existing key (id, secret)=(1, ‹b›).',
  'Key (seat, idempotency_key)=(row 7, 9f86d081884c) already exists.',
  'ERROR:  duplicate key value violates unique constraint "api_keys_pkey"\nDETAIL:  Key (key)=(‹9f86d081884c›) already exists.',
  'ERROR:  duplicate key value violates unique constraint "orders_pkey"\nDETAIL:  Key (id)=(9f86d081884c) already exists.',
  '{"detail":"Key (id)=(‹9f86d081884c›) already exists.","table":"sessions"}',
  'ERROR:  invalid input syntax for type integer: "‹a"b›\n\t‹c›" at character 8',
  'invalid input syntax for type integer: "NaN" in "deposit"',
  'invalid input value for enum kind: "‹abc›"',
  'malformed array literal: "‹abc›"',
  'value "‹4111111111111111›" is out of range for type integer',
  'DETAIL:  Token "‹"abc›" is invalid.\nCONTEXT:  JSON data, line 1: ‹{"a": "abc›',
  'syntax error at or near "‹\'b\'›" at character 14',
  'syntax error at or near "FORM" at character 14',
  "LINE 1: ‹...bc', 1) RETURNING id›\n        ^",
  'LINE 1: SELECT nope FROM t',
  'CONTEXT:  COPY t, line 1: "5\t‹abc›\t-1"',
  'CONTEXT:  COPY t, line 1, column pin: "‹12›"',
  'CONTEXT:  COPY t, line 1, column amount: "bad"',
  "DETAIL:  parameters: $1 = NULL, $2 = '1', $3 = '‹a''b›', $4 = NULL, $5 = '‹c›', $6 = NULL",
  "CONTEXT:  unnamed portal with parameters: $1 = '9', $2 = '‹a, ›\n\t‹)x›', $3 = '-1'",
  "CONTEXT:  unnamed portal parameter $3 = '‹abc›'",
  "STATEMENT:  insert into t(id,\n\t password, n)\n\tvalues (8,\n\t '‹a›\n\t‹b›', -1);",
  "STATEMENT:  INSERT INTO t VALUES (1, '‹a, b›', now(), $1) RETURNING id",
  "STATEMENT:  INSERT INTO api_keys (key, name) VALUES ('‹9f86d081884c›', 'ann')",
  "LOG:  statement: SELECT 1 FROM u WHERE api_key IN ('‹a›', '‹b›') AND name = 'ann'",
  String.raw`{"sql":"INSERT INTO u (name,\npassword)\nVALUES ('ann', '‹x›')"}`,
  "Duplicate entry '‹a'b›\n‹c›' for key 'email'",
  "Duplicate entry '5-17' for key 'PRIMARY'",
  "Duplicate entry '‹1234›' for key 'cards.pin'",
  "Incorrect integer value: '‹a'b›' for column `d`.`t`.`secret` at row 1",
  "Incorrect integer value: 'many' for column 'amount' at row 1",
  "Truncated incorrect DOUBLE value: '‹abc›'",
  "for the right syntax to use near '‹abc' wher id=1›' at line 1",
  "ERR unknown command 'foo', with args beginning with: '‹a'b›' '12' '‹c›' ",
  'ERR unknown command `foo`, with args beginning with: `‹a›`, `12`, ',
  "ERR Error in ACL SETUSER modifier '‹abc›': Syntax error",
  'query failed: INSERT INTO u VALUES ($1, $2, $3) -- PARAMETERS: [1,"‹a›","‹b›"]',
  "  parameters: [\n    1,\n    '‹a›',\n    '‹b›'\n  ],\n  code: '23505'",
  "[parameters: (1, '‹a›')]",
  'Failed query: select $1, $2\nparams: 1,‹a›',
  '{"query":"SELECT $1","parameters":["‹a]›",1,null,"‹b\\"›"],"tags":["db"]}',
  "  command: { name: 'auth', args: [ '‹a›', \"‹b'›\", '12' ] }",
  '{"command":{"name":"hset","args":["‹a›","‹b›"]},"tags":["db"]}',
  'near "‹\'a\'›": syntax error',
  'near "FORM": syntax error',
  'unrecognized token: "‹\'abc›"',
  'invalid input syntax for type uuid: "‹a" cut o›…',
  'Failing row contains (1, ‹never ends›\nlistening on port 3000',
];

test.each(messages)('redacts %j', (marked) => {
  const redactor = new Redactor();
  const redacted = inLog(marked.replaceAll(/[‹›]/g, ''), redactor);
  expect(redacted.replaceAll(placeholders, '#')).toBe(marked.replaceAll(/‹.*?›/g, '#'));
  expect(inLog(redacted, redactor)).toBe(redacted);
});

test('a value without a column stays readable elsewhere, and equal ones stay equal', () => {
  const redactor = new Redactor();
  const id = '6f1c2a9e-77b1';
  expect(redactor.text(`Failing row contains (${id}, paid, ${id}). Order ${id}`)).toBe(
    `Failing row contains ([secret-1], [secret-2], [secret-1]). Order ${id}`,
  );
});

test.each([
  'panic: Failing row contains (1, ann, paid, -1).',
  'panic: invalid input syntax for type uuid: "abc"',
  "panic: Duplicate entry 'ann' for key 'name'",
])('the title of "%s" is the same whether it is redacted before or after', (line) => {
  const title = messageTitle(new Redactor().text(line));
  expect(redactTitle(messageTitle(line), new Redactor())).toBe(title);
});

test('an error on the wire is one message, whatever its lines end with', () => {
  using _ = redactionScope();
  const result = '22P02: invalid input syntax for type uuid: "Zq"\nZq"\n\tZq"';
  const exchange = { protocol: 'postgresql', text: 'SELECT 1', parameters: [] } as const;
  expect(redactExchange({ ...exchange, result, isError: true }).result).not.toContain('Zq');
});

test('a message is redacted wherever the blocks of a long log divide it', () => {
  const entry = [`Failing row contains (1, ${'Zq'.repeat(500)}`, 'Zq'.repeat(4000), 'Zq, 2).'];
  const lines = Array.from({ length: 200 }, () => entry).flat();
  const redacted = [...redactLines(lines, new Redactor())];
  expect(redacted).toHaveLength(lines.length);
  expect(redacted.filter((line) => line.includes('Zq'))).toEqual([]);
});

const templates: readonly ((value: string) => string)[] = [
  (value) => `Failing row contains (1, ${value}, -1).`,
  (value) => `Key (id, password)=(1, ${value}) already exists.`,
  (value) => `invalid input syntax for type uuid: "${value}"`,
  (value) => `COPY t, line 1: "1\t${value}"`,
  (value) => `parameters: $1 = '1', $2 = '${value.replaceAll("'", "''")}'`,
  (value) => `Duplicate entry '${value}' for key 'k'`,
  (value) => `Incorrect date value: '${value}' for column 'secret' at row 1`,
  (value) => `with args beginning with: '1' '${value}' `,
];

const asJson = (message: string): string => JSON.stringify({ message, id: 17 });
const html = { '"': '&quot;', "'": '&#39;', '\n': '<br>' };
const printers: readonly ((message: string) => string)[] = [
  (message) => `DETAIL:  ${message.replaceAll('\n', '\n\t')}`,
  asJson,
  (message) => asJson(asJson(message)),
  (message) => inspect({ padding: 'x'.repeat(80), message }),
  (message) => message.replaceAll(/["'\n]/g, (sign) => html[sign as keyof typeof html]),
];

const signs = [...'"\'`\\()[]{}., \n\té1'.split(''), ', ', ').', '").', "' for key '"];
const hostileValue = fc
  .array(fc.constantFrom('Zq', ...signs), { maxLength: 12 })
  .map((parts) => `Zq${parts.join('')}Zq`);

property.prop([fc.constantFrom(...templates), fc.constantFrom(...printers), hostileValue], {
  numRuns: scaled(10_000),
})('no part of a value is left, however the message is printed', (template, print, value) => {
  const printed = print(template(value));
  const redacted = inLog(`${printed}\nnext "line" (2).`);
  expect(redacted).not.toContain('Zq');
  expect(redacted.split('\n').slice(printed.split('\n').length)).toEqual(['next "line" (2).']);
});

const fragments = messages.flatMap((marked) => marked.split(/[‹›]/));
const noise = fc.string({ unit: fc.constantFrom(...fragments, ...signs), maxLength: 8 });

property.prop([noise], { numRuns: scaled(4000) })('a log keeps its number of lines', (text) => {
  expect(inLog(text).split('\n')).toHaveLength(text.split('\n').length);
});

property.prop([noise], { numRuns: scaled(4000) })('JSON keeps its other fields', (text) => {
  expect(JSON.parse(inLog(asJson(text)))).toMatchObject({ id: 17 });
});

test('a value that is cut off ends with its JSON string', () => {
  const redacted = JSON.parse(inLog(asJson("password: 'Zq Zq"))) as unknown;
  expect(redacted).toEqual({ message: "password: '[secret-1]", id: 17 });
  expect(inLog(`password: 'Zq", Zq`)).not.toContain('Zq');
});

test('a JSON string that ends with a secret name keeps its closing quote', () => {
  for (const line of [asJson('enter the password: '), '{"message":"token="}'])
    expect(inLog(line)).toBe(line);
  expect(inLog('password: ",Zq"')).not.toContain('Zq');
});
