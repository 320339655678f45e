import { expect, test } from 'vitest';
import { safeValue, withoutSecrets } from './secrets.ts';

test.each([
  "CREATE USER ann PASSWORD 'hunter2'",
  "ALTER ROLE ann PASSWORD E'a\\'hunter2'",
  'ALTER ROLE ann PASSWORD $x$hunter2$x$',
  'CREATE USER ann IDENTIFIED BY "hunter2"',
  'INSERT INTO users (name, password) VALUES ("ann", "hunter2")',
  "UPDATE users SET api_key = 'it''s hunter2' WHERE id = 1",
  "STATEMENT:  UPDATE users SET password_hash =\n\t'hunter2'",
  'DETAIL:  Key (password)=(hunter2) already exists.',
  "SELECT dblink('postgres://ann:hunter2@other/shop')",
  "SELECT login('known')",
])('no password is left in %s', (text) => {
  expect(withoutSecrets(text, ['known'])).not.toMatch(/hunter2|known/);
});

test.each([
  "UPDATE locks SET token = 'abc' WHERE name = 'known job'",
  'SELECT "users"."id", "users"."password" FROM "users" WHERE "users"."id" = $1',
  'FATAL:  password authentication failed for user "ann"',
])('nothing is hidden in %s', (text) => {
  expect(withoutSecrets(text, ['known', ''])).toBe(text);
});

test('a value is hidden if it is a known password or names one', () => {
  const values = ['1234', "'known'", `'{"password":"x"}'`, "'ann'", '7'];
  const safe = values.map((value) => safeValue(value, ['known', '1234']));
  expect(safe).toEqual(['***', "'***'", '***', "'ann'", '7']);
});
