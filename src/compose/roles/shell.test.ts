import { expect, test } from 'vitest';
import { withShellOf } from './shell.ts';

test.each([
  ['node:26', 'sh', 'node a.js', 'ignores'],
  ['node:26', './entrypoint.sh sh', 'node a.js', 'ignores'],
  ['node:26', 'tini -- sh', 'node a.js', 'dies'],
  ['ruby', 'sh', 'exec 2>&1; echo "; exec a"; bundle exec puma', 'ignores'],
  ['node:26', 'sh', 'migrate && A=1 exec node a.js', 'migrate && A=1 exec node a.js'],
  ['node:26', 'sh', 'trap "kill $!" TERM; a & wait', 'trap "kill $!" TERM; a & wait'],
  ['node:26', 'bash', 'migrate && A="b; c" node a.js', 'migrate && A="b; c" exec node a.js'],
  ['node:26', 'bash', 'node a.js 2>&1', 'ignores'],
  ['amazoncorretto:21', 'sh', 'java ${OPTS} -jar a.jar', 'exec java ${OPTS} -jar a.jar'],
  ['node:26-alpine', 'sh', 'migrate; node a.js 2>&1', 'migrate; exec node a.js 2>&1'],
  ['node:26-alpine', 'sh', 'node a.js | tee log', 'ignores'],
  ['node:26-alpine', 'sh', 'while true; do node a.js; done', 'ignores'],
])('in %s, %s -c %j: %s', (image, start, script, expected) => {
  const { command, shell } = withShellOf(image, [...start.split(' '), '-c', script]);
  expect(shell ?? command.at(-1)).toBe(expected);
});
