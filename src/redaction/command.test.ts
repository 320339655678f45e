import { expect, test } from 'vitest';
import { redactArguments } from './command.ts';
import { redactionScope, redactor } from './current.ts';
import { placeholders } from '../core/text/secret-placeholder.ts';

/** `|` separates the arguments. What is between ‹ and › is hidden, and nothing else. */
test.each([
  'node|tests.js|--password=‹a b&c›|--bail',
  'node|tests.js|--password|‹secret›|orders',
  'mvn|test|-Dapi.token=‹ab12cd34›|-Dtest=TokenTest',
  'newman|run|--env-var|apiKey=‹x›|--env-var=password=‹y›',
  'curl|-u|ann:‹secret›|-H|Authorization: Bearer ‹ab12cd34›',
  'run|‹ab12cd34›|--token|‹ab12cd34›|--db=postgres://ann:‹x›@db/shop',
  "sh|-c|npm test -- --password '‹a b›' && echo done",
  'sh|-c|npm test -- --password="$PASSWORD" --token ${TOKEN_2}',
  'pytest|--password-file|users.txt|--no-password|tests/auth/test_password.py',
  'npm|run|test:auth|--|--session|staging|--ask-password|--bail|-u|http://localhost',
])('%s', (marked) => {
  using _ = redactionScope();
  const redacted = redactArguments(marked.replaceAll(/[‹›]/g, '').split('|'));
  expect(redacted.join('|').replaceAll(placeholders, '#')).toBe(marked.replaceAll(/‹.*?›/g, '#'));
  expect(redactArguments(redacted)).toEqual(redacted);
});

test("an argument's secret is hidden in later output", () => {
  using _ = redactionScope();
  redactArguments(['tests', '--password', 'open sesame']);
  expect(redactor().text('using open%20sesame')).toBe('using [secret-1]');
});
