import { expect, test } from 'vitest';
import { queueAddress } from './address.ts';

test('a URL gives host, port, database and login, and is shown without its password', () => {
  expect(queueAddress('redis://ci:a%2Fb@[::1]:7000/3\n', 'other')).toEqual({
    shown: 'redis://ci@[::1]:7000/3',
    options: { host: '::1', port: 7000, db: 3, username: 'ci', password: 'a/b' },
  });
  expect(queueAddress('rediss://queue', 'a/b').options).toMatchObject({
    port: 6379,
    password: 'a/b',
    tls: { servername: 'queue' },
  });
});

test.each([
  '',
  'sesame:6379',
  'http://:sesame@queue',
  'redis://:sesame/1@queue',
  'redis://ci:12#sesame@queue',
  'redis://:sesame%@queue',
  'redis://sesame@queue',
  'redis://queue?password=sesame',
  'redis://:sesame@queue:70000',
])('%j is refused without being repeated', (text) => {
  expect(() => queueAddress(text)).toThrow(/^--queue (?!.*sesame)/);
});

test.each([
  ['redis://queue', { ca: 'ca.pem' }, '--queue-ca needs TLS'],
  ['rediss://queue', { ca: 'missing.pem' }, 'missing.pem cannot be read'],
  ['rediss://queue', { ca: import.meta.filename }, 'is not a PEM file'],
  ['rediss://queue', { cert: 'client.pem' }, 'only valid together'],
])('%s with %j is refused', (url, files, why) => {
  expect(() => queueAddress(url, undefined, files)).toThrow(why);
});
