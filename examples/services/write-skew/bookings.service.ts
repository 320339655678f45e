import { ConflictException, Injectable } from '@nestjs/common';
import pg from 'pg';
import { transaction } from '../shared/db.js';

export interface Hours {
  from: number;
  to: number;
}

// The bug: at REPEATABLE READ, two transactions both see a free room. They insert different rows,
// so they do not conflict, and both commit.
const isolation = process.env.FIXED === 'true' ? 'SERIALIZABLE' : 'REPEATABLE READ';

const serializationFailure = '40001';

@Injectable()
export class BookingsService {
  async book(room: number, hours: Hours): Promise<{ id: number }> {
    for (let attempt = 1; ; attempt++) {
      let booking;
      try {
        booking = await transaction(
          (db: pg.PoolClient) => insertIfFree(db, room, hours),
          isolation,
        );
      } catch (error) {
        // This error says that nothing was committed, so another attempt is safe.
        const isAborted = error instanceof pg.DatabaseError && error.code === serializationFailure;
        if (isAborted && attempt < 5) continue;
        throw error;
      }
      if (booking === undefined) throw new ConflictException('the room is taken');
      return booking;
    }
  }
}

async function insertIfFree(db: pg.PoolClient, room: number, { from, to }: Hours) {
  const values = [room, `[${from},${to})`];
  const taken = await db.query('SELECT id FROM bookings WHERE room = $1 AND hours && $2', values);
  if (taken.rows.length > 0) return undefined;
  const insert = 'INSERT INTO bookings (room, hours) VALUES ($1, $2) RETURNING id';
  return (await db.query(insert, values)).rows[0];
}
