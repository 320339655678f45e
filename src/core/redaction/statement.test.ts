import { expect, test } from 'vitest';
import { redactionScope } from './current.ts';
import { redactStatement } from './statement.ts';

test('only the values of secret columns are hidden, in parameters and errors', () => {
  using _ = redactionScope();
  const text = 'INSERT INTO users (name, password) VALUES ($1, $2) RETURNING name, password AS p';
  const redacted = redactStatement({ text, parameters: ["'ann'", "'abc'"] }, true);
  expect(redacted).toMatchObject({ text, parameters: ["'ann'", "'[secret-1]'"] });
  expect(redacted.inError('bad value "abc" for "ann"')).toBe('bad value "[secret-1]" for "ann"');
});
