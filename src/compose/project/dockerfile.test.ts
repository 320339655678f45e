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
