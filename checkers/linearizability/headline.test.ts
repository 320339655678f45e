import { expect, test } from 'vitest';
import { check } from './check.fixture.ts';
import { linearizable } from './checker.ts';
import { historyFrom } from './histories.fixture.ts';

const headline = async (...lines: string[]): Promise<string> =>
  (await check(linearizable('cas-register'), historyFrom(lines))).summary;

const written = (value: number) => [`0 invoke write ${value}`, `0 ok write ${value}`];
const read = (client: number, value: number | null) => [
  `${client} invoke read`,
  `${client} ok read${value === null ? ' null' : ` ${value}`}`,
];

test('a value that had been replaced is a stale read, by a write or by what another client saw', async () => {
  expect(await headline(...written(1), ...written(2), ...read(1, 1))).toBe(
    'stale read: client 1 read 1, 0.001 ms after 2 had replaced it',
  );
  expect(await headline(...written(1), ...read(1, null))).toBe(
    'stale read: client 1 read null, 0.001 ms after 1 had replaced it',
  );
  expect(await headline(...written(1), '2 invoke write 2', ...read(1, 2), ...read(1, 1))).toBe(
    'stale read: client 1 read 1, 0.001 ms after 2 had replaced it',
  );
});

test('a compare-and-set that found it loses the update between', async () => {
  const set = ['1 invoke compare-and-set [1,3]', '1 ok compare-and-set [1,3]'];
  expect(await headline(...written(1), ...written(2), ...set)).toBe(
    'lost update: client 1 replaced 1, 0.001 ms after 2 had replaced it',
  );
});

test('a value without a write is impossible', async () => {
  expect(await headline(...written(1), ...read(1, 7))).toBe(
    'impossible read: client 1 read 7, which no write before it explains',
  );
});

const open = ['5 invoke write 1', '6 invoke write 2'];

test('a value that comes back during its write is named, and keeps its title', async () => {
  const history = historyFrom([...open, ...read(1, 1), ...read(2, 2), ...read(3, 1)]);
  const [finding] = (await check(linearizable('cas-register'), history)).findings;
  expect(finding).toMatchObject({
    title: 'contradiction',
    summary: 'a write took effect twice, or a read was stale: 1 came back after 2 had replaced it',
  });
  expect(finding!.story).toContain(
    'Read → 1 by client 3 (operation 6) contradicts read → 1 by client 1 (operation 2), read → 2 by client 2 (operation 4).',
  );
});

test('otherwise the operations that contradict each other are named', async () => {
  const ended = [...open, '5 ok write 1', '6 ok write 2'];
  const reads = ['1 invoke read', '2 invoke read', '1 ok read 1', '2 ok read 2'];
  expect(await headline(...ended, ...reads)).toMatch(/^read → 2 by client 2 .* contradicts /);
});
