import { defineConfig, defineSystem, fail, postgres, type TransactionStep } from 'dsp-harness';
import pg from 'pg';

const postgresql = defineSystem({
  description: 'one PostgreSQL server',
  roles: {
    db: postgres({
      init: `${import.meta.dirname}/schema.sql`,
      settings: ({ options }) => ({
        synchronous_commit: options['synchronous-commit'] ?? 'on',
        // Transactions lock keys in any order: the sooner a deadlock is found, the less they wait.
        deadlock_timeout: '20ms',
      }),
    }),
  },
  options: {
    isolation: {
      description: 'the isolation level of transactions [serializable]',
      values: ['read-committed', 'repeatable-read', 'serializable'],
    },
    'synchronous-commit': {
      description: 'whether a commit is on disk before it is acknowledged [on]',
      values: ['on', 'off'],
    },
  },
  offers: ['transact', 'add-to-set', 'read-set'],
  async connect({ host, port }, { options: { isolation = 'serializable' } }) {
    const client = new pg.Client({ host, port, user: 'postgres' });
    client.on('error', () => {}); // An error also rejects the query that it concerns.
    await client.connect();
    const transact = async (steps: readonly TransactionStep[]): Promise<TransactionStep[]> => {
      const done: TransactionStep[] = [];
      try {
        await client.query(`BEGIN ISOLATION LEVEL ${isolation.replace('-', ' ')}`);
        for (const step of steps) done.push(await perform(client, step));
      } catch (error) {
        throw fail(codeOf(error)); // Nothing is committed yet, and the session is not used again.
      }
      await client.query('COMMIT').catch((error: unknown) => {
        throw codeOf(error) === serializationFailure ? fail(serializationFailure) : error;
      });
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

const serializationFailure = '40001';

const codeOf = (error: unknown): string =>
  error instanceof pg.DatabaseError ? String(error.code) : String(error);

/** One table has all lists and registers, as JSON. */
const statements = {
  r: 'SELECT value FROM data WHERE key = $1',
  w: `INSERT INTO data VALUES ($1, to_jsonb($2::int))
      ON CONFLICT (key) DO UPDATE SET value = EXCLUDED.value`,
  add: `INSERT INTO data VALUES ($1, to_jsonb($2::int))
        ON CONFLICT (key) DO UPDATE SET value = to_jsonb(data.value::int + $2::int)`,
  append: `INSERT INTO data VALUES ($1, jsonb_build_array($2::int))
           ON CONFLICT (key) DO UPDATE SET value = data.value || EXCLUDED.value`,
};

async function perform(client: pg.Client, step: TransactionStep): Promise<TransactionStep> {
  const [f, key, value] = step;
  const { rows } = await client.query<{ value: unknown }>(
    statements[f],
    f === 'r' ? [key] : [key, value],
  );
  return f === 'r' ? ['r', key, rows[0]?.value ?? null] : step;
}

export default defineConfig({
  systems: { postgresql },
  system: 'postgresql',
  workload: 'write-skew',
  option: { consistency: 'serializable' },
  concurrency: 10,
});
