/** A write drops the cached profile if it can. The entry expires anyway, except with the bug. */
import { Redis } from 'ioredis';
import { hasBug } from '../../service-kit/bugs.ts';
import { json, logError, serveRoutes, type ServiceRequest } from '../../service-kit/http.ts';
import { query } from '../../service-kit/postgres.ts';

const cache = new Redis('redis://cache', { commandTimeout: 5000 }).on('error', logError);

const remember = (key: string, value: string): Promise<unknown> =>
  hasBug('no-expiry') ? cache.set(key, value) : cache.set(key, value, 'EX', 60);

serveRoutes({
  async 'PUT /users/:id'({ id, body }: ServiceRequest<{ motto: string }>) {
    const [user] = await query(
      'UPDATE users SET motto = $1 WHERE id = $2 RETURNING id',
      body.motto,
      id,
    );
    if (user === undefined) return json(404);
    await cache.del(`user:${id}`).catch(logError);
    return json(200);
  },
  async 'GET /users/:id'({ id }) {
    const cached = await cache.get(`user:${id}`).catch(logError);
    if (typeof cached === 'string') return json(200, JSON.parse(cached) as object);
    const [user] = await query('SELECT motto FROM users WHERE id = $1', id);
    if (user === undefined) return json(404);
    await remember(`user:${id}`, JSON.stringify(user)).catch(logError);
    return json(200, user);
  },
});
