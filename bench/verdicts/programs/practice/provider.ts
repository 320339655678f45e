// A mock of third-party APIs. A POST creates a resource, once per Idempotency-Key or webhook
// event_id if it has one. PUT and DELETE are idempotent. A collection lists what took effect.

import { randomUUID } from 'node:crypto';
import { HttpError, serve } from './shared/http.ts';

const collections = new Map<string, Map<string, object>>();

serve(4000, {
  'POST /v1/:collection': async ({ param, headers, body }) => {
    const resources = collection(param('collection'));
    const key = JSON.stringify(headers['idempotency-key'] ?? body.event_id ?? randomUUID());
    if (!resources.has(key)) resources.set(key, { id: randomUUID(), ...body });
    return resources.get(key);
  },

  'PUT /v1/:collection/:id': async ({ param, body }) => {
    collection(param('collection')).set(param('id'), { id: param('id'), ...body });
    return { id: param('id') };
  },

  'DELETE /v1/:collection/:id': async ({ param }) => {
    collection(param('collection')).delete(param('id'));
    return { id: param('id') };
  },

  'GET /v1/:collection/:id': async ({ param }) => {
    const resource = collection(param('collection')).get(param('id'));
    if (!resource) throw new HttpError(404, 'no such resource');
    return resource;
  },

  'GET /v1/:collection': async ({ param }) => [...collection(param('collection')).values()],
});

function collection(name: string): Map<string, object> {
  const resources = collections.get(name) ?? new Map<string, object>();
  collections.set(name, resources);
  return resources;
}
