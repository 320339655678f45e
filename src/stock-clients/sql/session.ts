/**
 * The tables and calls of the SQL clients. A session has no `isOpen`, so it is closed after any
 * error, which also rolls its transaction back.
 */
import type { Step } from '../../../workloads/transactions.ts';
import { messageOf } from '../../core/errors.ts';
import { isDefiniteError, SessionError } from '../../core/model/error-registry.ts';
import { fail } from '../../core/seams/client.ts';
import type { StockSession } from '../stock-client.ts';
import type { SqlServerConnection, SqlDialect } from './dialect.ts';

export const sessionTables = [
  'dsp_elements (name VARCHAR(190), element BIGINT, PRIMARY KEY (name, element))',
  'dsp_values (name VARCHAR(190) PRIMARY KEY, amount BIGINT, elements TEXT)',
];

export function sqlSession(
  { begin, onConflict }: SqlDialect,
  { query, readAtPrimary }: SqlServerConnection,
): StockSession {
  async function perform(step: Step): Promise<Step> {
    const [kind, key, value] = step;
    if (kind === 'r') return ['r', key, await read(key)];
    const { column, update } = writes[kind];
    const insert = `INSERT INTO dsp_values (name, ${column}) VALUES (?, ?)`;
    await query(`${insert} ${onConflict} ${column} = ${update}`, [key, value, value]);
    return step;
  }

  async function read(key: string): Promise<number[] | number | null> {
    const [row] = await query('SELECT amount, elements FROM dsp_values WHERE name = ?', [key]);
    if (row === undefined) return null;
    const { amount, elements } = row;
    return typeof elements === 'string' ? elements.split(',').map(Number) : Number(amount);
  }

  return {
    async 'add-to-set'(set, element) {
      await query('INSERT INTO dsp_elements VALUES (?, ?)', [set, element]);
    },
    async 'read-set'(set) {
      const rows = await readAtPrimary('SELECT element FROM dsp_elements WHERE name = ?', [set]);
      return rows.map(({ element }) => Number(element));
    },
    async transact(steps) {
      const results: Step[] = [];
      try {
        for (const statement of begin) await query(statement);
        for (const step of steps) results.push(await perform(step));
      } catch (error) {
        // Whatever the error, no `COMMIT` has been sent.
        if (isDefiniteError(error)) throw error;
        if (error instanceof SessionError) throw new SessionError('transaction-aborted');
        throw fail(messageOf(error));
      }
      await query('COMMIT');
      return results;
    },
  };
}

const writes = {
  w: { column: 'amount', update: '?' },
  add: { column: 'amount', update: 'dsp_values.amount + ?' },
  append: { column: 'elements', update: "CONCAT(dsp_values.elements, ',', ?)" },
};
