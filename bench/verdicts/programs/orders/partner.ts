/** Stands in for outside services: analytics, payments and receipts. */
import { randomUUID } from 'node:crypto';
import { json, serveRoutes, type ServiceRequest } from '../service-kit/http.ts';

const created = new Map<unknown, string>();

/** Returns the id of a new object, unless the key has created one before. */
function createOnce(key: unknown): string {
  if (key === undefined) return randomUUID();
  if (!created.has(key)) created.set(key, randomUUID());
  return created.get(key)!;
}

serveRoutes({
  'POST /track': async () => json(200),
  'POST /charges': async ({ headers }) => json(200, { id: createOnce(headers['idempotency-key']) }),
  'POST /receipts': async ({ body }: ServiceRequest<{ eventId: string }>) =>
    json(200, { id: createOnce(body.eventId), requestId: randomUUID() }),
});
