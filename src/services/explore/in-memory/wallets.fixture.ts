/** The handlers of a wallet service, with and without bugs. Each deposits 10 into a wallet. */
import type { Query } from './cluster.fixture.ts';

export const selectBalance = (id: number): string => `SELECT balance FROM wallets WHERE id = ${id}`;

export const addTen = (id: number): string =>
  `UPDATE wallets SET balance = balance + 10 WHERE id = ${id}`;

/** Has a lost update: another deposit may come between the read and the write. */
export async function readThenWrite(query: Query, id = 1): Promise<void> {
  const balance = await query(selectBalance(id));
  await query(`UPDATE wallets SET balance = ${balance + 10} WHERE id = ${id}`);
}

/** The same deposit, fixed with a lock. */
export const lockThenWrite = (query: Query, id = 1): Promise<void> =>
  inTransaction(query, async () => {
    const balance = await query(`${selectBalance(id)} FOR UPDATE`);
    await query(`UPDATE wallets SET balance = ${balance + 10} WHERE id = ${id}`);
  });

export async function inTransaction(query: Query, work: () => Promise<unknown>): Promise<void> {
  await query('BEGIN');
  try {
    await work();
    await query('COMMIT');
  } catch (error) {
    await query('ROLLBACK');
    throw error;
  }
}
