import { expect, test } from 'vitest';
import { holds } from './gitlab-condition.ts';

const variables: Readonly<Record<string, string>> = { A: 'a || b', EMPTY: '', PATTERN: '/^a/' };

test.each([
  ['$A', '$EMPTY'],
  ['${A} == "a || b"', "$A == 'a'"],
  ['$UNSET == null', '$EMPTY == null'],
  ['$EMPTY == ""', '$UNSET == ""'],
  ['$A != $EMPTY', '$A != $A'],
  ['$A =~ /^A/i', '$A =~ /^A/'],
  ['$A !~ /a\\/b/', '$A !~ $PATTERN'],
  ['$A || $A && $EMPTY', '($A || $A) && $EMPTY'],
  ['!($UNSET)', '!$A'],
  ['$A =~ /(?:a)/', '$A =~ /(/'],
])('%s holds, and %s does not', (met, unmet) => {
  expect([met, unmet].map((each) => holds(each, (name) => variables[name]))).toEqual([true, false]);
});
