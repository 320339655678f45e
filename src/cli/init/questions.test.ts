import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { type Files, projectFolder } from '../../compose/project/folder.fixture.ts';
import { ask } from './ask.ts';
import { compose } from './cluster/drafted.fixture.ts';
import { fullHost } from './folder.fixture.ts';
import { withAnswers } from './questions.ts';
import type { InitOptions } from './survey.ts';

async function answered(
  files: Files,
  typed: readonly string[],
  given: InitOptions = {},
): Promise<InitOptions & { readonly screen: string }> {
  const lines = Readable.from(typed)[Symbol.asyncIterator]();
  const screen: string[] = [];
  const options = await withAnswers(
    projectFolder(files),
    [],
    { host: fullHost, ...given },
    (question) => ask(question, lines, (printed) => screen.push(...printed)),
  );
  return { ...options, screen: screen.join('\n') };
}

const twoServices = {
  'compose.yml': compose('orders: { image: a, ports: [80] }', 'users: { image: b, ports: [81] }'),
};
const unclear = { ...twoServices, 'README.md': 'A distributed shop.' };

test.each([
  [['3', '0', '2'], 'users'],
  [['users'], 'users'],
  [[' '], 'orders'],
  [['x'], undefined],
])('the input %j chooses the service %s for clients', async (typed, clients) => {
  expect((await answered(twoServices, typed)).clients).toBe(clients);
});

test.each([
  [['2'], 'cluster'],
  [['', 'both', ' service '], 'service'],
  [[''], undefined],
])('the input %j chooses the kind %s, which has no default', async (typed, kind) => {
  expect((await answered(unclear, typed)).kind).toBe(kind);
});

test('shows the signs of each kind, and then asks about the clients', async () => {
  const { screen, kind, clients } = await answered(unclear, ['1', '2']);
  expect(screen).toMatch(/1 {2}service.*\n.*\[compose\.yml\]\n.*2 {2}cluster.*\n.*"distributed"/);
  expect({ kind, clients }).toEqual({ kind: 'service', clients: 'users' });
});

test.each<[Files, InitOptions]>([
  [{ 'server.js': '' }, {}],
  [{ 'compose.yml': compose('etcd#: { image: etcd }') }, {}],
  [{ Dockerfile: 'FROM acme' }, { kind: 'service' }],
  [unclear, { client: 'grpc' }],
])('asks nothing about %j with the flags %j', async (files, given) => {
  expect((await answered(files, [], given)).screen).toBe('');
});
