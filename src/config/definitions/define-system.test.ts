/** The types of a definition. The compiler checks them; running the test checks the values. */
import { expect, test } from 'vitest';
import { defineSystem } from './define-system.ts';

test('the functions of a definition know its options and ports by name', () => {
  const system = defineSystem({
    command: ({ options: { fsync = 'always' } }) => ['server', fsync],
    ports: { client: 6379, others: { sentinel: 26379 } },
    options: { fsync: 'when it syncs' },
    ready: ({ others }, { options }) => options.fsync !== undefined && others.sentinel.port > 0,
    connect: ({ others: { sentinel } }, { nodes }) => ({
      sentinels: Object.values(nodes).map(({ others }) => others.sentinel.port),
      // @ts-expect-error: this port has no such name
      other: [sentinel.port, nodes['n1']?.others.sentinels],
    }),
  });
  expect(system.ports.others).toEqual({ sentinel: 26379 });
});
