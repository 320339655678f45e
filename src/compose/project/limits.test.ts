import { expect, test } from 'vitest';
import { projectFolder, type Files } from './folder.fixture.ts';
import { readProject } from './project.ts';

const service = 'services:\n  api:\n    image: shop\n';
const lines = (length: number, line: (n: number) => string): string =>
  Array.from({ length }, (_, n) => `${line(n)}\n`).join('');
const doubling = (count: number): string =>
  `A0=xxxxxxxx\n${lines(count, (n) => `A${n + 1}=$A${n}$A${n}`)}`;
const compose = (text: string): Files => ({ 'compose.yaml': service + text });
const aliases = (first: string, count: number, wrap = (list: string) => list): Files =>
  compose(
    `x-0: &a0 ${first}\n${lines(count, (n) => `x-${n + 1}: &a${n + 1} ${wrap(`[*a${n}, *a${n}]`)}`)}`,
  );
const includes = (length: number): Files =>
  Object.fromEntries([
    ...Array.from({ length }, (_, n) => [`f${n + 1}`, `include: [f${n}, f${n}]`]),
    ['f0', service],
    ['compose.yaml', `include: [f${length}]`],
  ]);

test.each<[string, string, number, (size: number) => Files]>([
  ['aliases of a value', '20,000 anchors', 40, (n) => aliases('[x]', n)],
  ['aliases of an empty list', '20,000 anchors', 40, (n) => aliases('[]', n)],
  ['merge keys', '20,000 anchors', 40, (n) => aliases('{}', n, (list) => `{ <<: ${list} }`)],
  ['aliases of a long list', '100,000 values', 10, (n) => aliases(`[${'x,'.repeat(999)}]`, n)],
  ['aliases of a long string', '20,000,000 characters', 10, (n) => aliases('x'.repeat(1e5), n)],
  ['nested lists', '100 levels', 101, (n) => compose(`x-a: ${'['.repeat(n)}${']'.repeat(n)}`)],
  ['very deep lists', '100 levels', 5000, (n) => compose(`x-a: ${'['.repeat(n)}${']'.repeat(n)}`)],
  ['defaults', '100 levels', 9000, (n) => compose(`a: ${'${A:-'.repeat(n)}${'}'.repeat(n)}`)],
  ['doubling variables', '1,000,000 characters', 40, (n) => ({ '.env': doubling(n) })],
  [
    'long variables',
    '20,000,000 characters',
    2000,
    (count) => ({ '.env': doubling(16) + lines(count, (n) => `B${n}=$A16`) }),
  ],
  ['includes', '500 includes', 30, includes],
  [
    'extended services',
    '100 levels',
    110,
    (count) => compose(lines(count, (n) => `  s${n + 1}: { extends: ${n ? `s${n}` : 'api'} }`)),
  ],
  ['services', '500 enabled', 500, (count) => compose(lines(count, (n) => `  s${n}: {image: a}`))],
  ['bytes', '1,000,000 bytes', 1e6, (n) => compose('#'.repeat(n))],
])('too many %s are refused with the limit, and a few are read', (_, limit, size, filesOf) => {
  const read = (n: number) =>
    readProject('compose.yaml', projectFolder({ ...compose(''), ...filesOf(n) }), {});
  const message = expect.stringContaining(`exceeds the limit of ${limit}`);
  expect(() => read(size)).toThrow(expect.objectContaining({ code: 'usage', message }));
  expect(read(3).services[0]?.name).toBe('api');
});

test('a duplicate key is refused with its line, and a second merge key is not', () => {
  const read = (text: string) => readProject('compose.yaml', projectFolder(compose(text)), {});
  expect(() => read('    image: other')).toThrow('must be unique at line 4');
  expect(read('    <<: { scale: 2 }\n    <<: { user: me }').services).toMatchObject([
    { replicas: 2, user: 'me' },
  ]);
});
