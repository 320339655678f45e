import type { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import type { NodeJsHost } from './host.ts';
import { sqliteOf } from './sqlite.ts';

test('databases are possible in memory, and refused in files', () => {
  const host: Pick<NodeJsHost, 'refuse'> = {
    refuse(what) {
      throw new Error(what);
    },
  };
  const { DatabaseSync: Database } = sqliteOf(host) as {
    readonly DatabaseSync: new (path: string) => DatabaseSync;
  };
  expect(new Database(':memory:').prepare('select 1 as one').get()).toEqual({ one: 1 });
  expect(() => new Database('data.db')).toThrow('a database file of node:sqlite');
});
