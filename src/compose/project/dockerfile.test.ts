import { expect, test } from 'vitest';
import { parseDockerfile } from './dockerfile.ts';

const text = String.raw`ARG VERSION=22
FROM --platform=linux/amd64 node:$VERSION AS Base
ARG PORT=80
WORKDIR /srv
WORKDIR app
ENV PORT=$PORT NAME="a b" \
  # A comment between continued lines.
  PRICE='$5 $PORT' COST=\$PORT
ENV OLD two words
EXPOSE $PORT 53/udp
CMD node server.js

FROM base AS tools
RUN <<END
EXPOSE 1
END
ENTRYPOINT ["migrate"]

FROM base
VOLUME ["/data"]
`;

test('the last stage inherits from the one that it names, and from no other', () => {
  expect(parseDockerfile(text, { PORT: '3000' })).toEqual({
    base: 'node:22',
    command: ['/bin/sh', '-c', 'node server.js'],
    environment: { PORT: '3000', NAME: 'a b', PRICE: '$5 $PORT', COST: '$PORT', OLD: 'two words' },
    ports: [3000],
    volumes: ['/data'],
    workingFolder: '/srv/app',
  });
});

test('an entrypoint discards an inherited command, and keeps one of its own stage', () => {
  expect(parseDockerfile(text, {}, 'tools')).toMatchObject({
    entrypoint: ['migrate'],
    command: [],
    ports: [80],
  });
  expect(parseDockerfile('FROM a\nCMD ["b"]\nENTRYPOINT ["c"]').command).toEqual(['b']);
});

test('an unknown target is a usage error', () => {
  expect(() => parseDockerfile(text, {}, 'test')).toThrow('there is no stage test');
});

test.each([
  ['another escape character', '# escape=`\nFROM a\nEXPOSE `\n  80'],
  ['Windows line ends', 'FROM a\r\nEXPOSE \\\r\n  80\r\n'],
  ['two heredocs in one instruction', 'FROM a\nEXPOSE 80\nRUN cat <<A <<B\nA\nFROM b\nB\n'],
  ['a heredoc in a comment', 'FROM a\n# cat <<END\nEXPOSE 80\nRUN <<END\nEND\n'],
  ['a copied heredoc', 'FROM a\nCOPY --chmod=755 <<END /run.sh\nls\nEND\nEXPOSE 80'],
])('reads a file with %s', (_, file) => {
  expect(parseDockerfile(file)).toEqual(parseDockerfile('FROM a\nEXPOSE 80'));
  expect(parseDockerfile(file).ports).toEqual([80]);
});

test.each([
  ['find . \\\n-exec ls {} \\;', 'find . -exec ls {} \\;'],
  ['serve --port 80', 'serve --port 80'],
])('keeps every word of the command %j', (command, line) => {
  expect(parseDockerfile(`FROM a\nCMD ${command}`).command).toEqual(['/bin/sh', '-c', line]);
});
