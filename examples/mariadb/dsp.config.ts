import { defineConfig, defineSystem, fail, mysql, type TransactionStep } from 'dsp-harness';
import { createConnection, type Connection, type RowDataPacket } from 'mysql2/promise';

const mariadb = defineSystem({
  description: 'one MariaDB server, with transactions at REPEATABLE READ',
  roles: {
    db: mysql({
      image: 'mariadb:10.11',
      database: 'dsp',
      init: `${import.meta.dirname}/schema.sql`,
      settings: ({ options }) => ({
        'innodb-snapshot-isolation': options['innodb-snapshot-isolation'] ?? 'on',
        'innodb-flush-log-at-trx-commit': options['innodb-flush-log-at-trx-commit'] ?? '1',
      }),
    }),
  },
  options: {
    'innodb-snapshot-isolation': {
      description:
        'whether a row can be written that has changed since the transaction read it [on]',
      values: ['on', 'off'],
    },
    'innodb-flush-log-at-trx-commit': {
      description: 'whether the log is on disk at each commit (1), or once a second (0) [1]',
      values: ['0', '1'],
    },
  },
  offers: ['transact', 'add-to-set', 'read-set'],
  async connect({ host, port }) {
    const client = await createConnection({ host, port, user: 'root', database: 'dsp' });
    const transact = async (steps: readonly TransactionStep[]): Promise<TransactionStep[]> => {
      const done: TransactionStep[] = [];
      try {
        await client.query('START TRANSACTION');
        for (const step of steps) done.push(await perform(client, step));
      } catch (error) {
        throw fail(String((error as { code?: string }).code)); // Nothing is committed yet.
      }
      await client.query('COMMIT');
      return done;
    };
    return {
      transact,
      async 'add-to-set'(set, element) {
        await transact([['append', set, element]]);
      },
      async 'read-set'(set) {
        const [[, , elements]] = await transact([['r', set, null]]);
        return (elements ?? []) as number[];
      },
      close: () => client.end(),
    };
  },
});

/** One table has all lists and registers. */
const statements = {
  r: 'SELECT v FROM data WHERE k = ?',
  w: 'INSERT INTO data VALUES (?, ?) ON DUPLICATE KEY UPDATE v = VALUES(v)',
  add: 'INSERT INTO data VALUES (?, ?) ON DUPLICATE KEY UPDATE v = v + VALUES(v)',
  append: `INSERT INTO data VALUES (?, JSON_ARRAY(?))
           ON DUPLICATE KEY UPDATE v = JSON_MERGE_PRESERVE(v, VALUES(v))`,
};

async function perform(client: Connection, step: TransactionStep): Promise<TransactionStep> {
  const [f, key, value] = step;
  if (f !== 'r') {
    await client.query(statements[f], [key, value]);
    return step;
  }
  const [rows] = await client.query<RowDataPacket[]>(statements.r, [key]);
  return ['r', key, rows.length === 0 ? null : rows[0]['v']];
}

export default defineConfig({
  systems: { mariadb },
  system: 'mariadb',
  workload: 'write-read',
  option: { consistency: 'snapshot-isolation' },
  concurrency: 10,
});
