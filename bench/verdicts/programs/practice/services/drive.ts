// A document drive with metadata in PostgreSQL and content in an object store.
//
// Why it is correct: a file becomes visible only after its content is stored under a unique key,
// and content is removed only after the soft delete has committed. A job expires unfinished uploads
// and purges deleted files. At worst, a very late PUT leaves an unreferenced object.
//
// The bug: a failed upload deletes its object at once. If the final UPDATE committed and only its
// reply was lost, the folder lists a file whose content is gone.

import { callProvider } from '../shared/clients.ts';
import { db } from '../shared/db.ts';
import { bestEffort, withRetries } from '../shared/failures.ts';
import { HttpError, Reply } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

export const drive: Service = {
  uses: ['provider'],

  schema: `
    CREATE TABLE files (
      id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
      folder_id text NOT NULL,
      name text NOT NULL,
      state text NOT NULL DEFAULT 'uploading',
      created_at timestamptz NOT NULL DEFAULT now(),
      deleted_at timestamptz,
      purged_at timestamptz
    )`,

  routes: {
    'POST /folders/:folder/files': async ({ param, body }) => {
      const { id } = await db.one<{ id: string }>(
        'INSERT INTO files (folder_id, name) VALUES ($1, $2) RETURNING id',
        [param('folder'), body.name],
      );
      try {
        await storeContent(id, String(body.content));
      } catch (error) {
        if (BUG) await bestEffort('cleanup', () => callProvider('DELETE', `/objects/${id}`));
        throw error;
      }
      return new Reply(201, { id, name: body.name });
    },

    'GET /folders/:folder/files': ({ param }) =>
      db.query(
        `SELECT id, name FROM files
         WHERE folder_id = $1 AND state = 'available' AND deleted_at IS NULL ORDER BY name`,
        [param('folder')],
      ),

    'GET /files/:id': async ({ param }) => {
      const [file] = await db.query<{ id: string }>(
        "SELECT id FROM files WHERE id = $1 AND state = 'available' AND deleted_at IS NULL",
        [param('id')],
      );
      if (!file) throw new HttpError(404, 'no such file');
      return callProvider('GET', `/objects/${file.id}`);
    },

    'DELETE /files/:id': async ({ param }) => {
      const [file] = await db.query(
        'UPDATE files SET deleted_at = coalesce(deleted_at, now()) WHERE id = $1 RETURNING id',
        [param('id')],
      );
      if (!file) throw new HttpError(404, 'no such file');
      return file;
    },
  },

  jobs: [collectGarbage],

  actions: {
    upload: ({ http, key, id }) =>
      http.post(`/folders/${key}/files`, { name: `report-${id}.txt`, content: `Report ${id}` }),
    uploadAndDelete: async ({ http, key, id }) => {
      const draft = { name: `draft-${id}.txt`, content: `Draft ${id}` };
      const file = await http.post(`/folders/${key}/files`, draft);
      return http.delete(`/files/${file.id}`);
    },
  },
};

async function storeContent(id: string, content: string): Promise<void> {
  await withRetries(() => callProvider('PUT', `/objects/${id}`, { body: { content } }));
  const [published] = await db.query(
    "UPDATE files SET state = 'available' WHERE id = $1 AND deleted_at IS NULL RETURNING id",
    [id],
  );
  if (!published) throw new HttpError(503, 'the upload expired');
}

async function collectGarbage(): Promise<void> {
  await db.query(
    `UPDATE files SET deleted_at = now()
     WHERE state = 'uploading' AND deleted_at IS NULL
       AND created_at < now() - interval '10 seconds'`,
  );
  const files = await db.query<{ id: string }>(
    'SELECT id FROM files WHERE deleted_at IS NOT NULL AND purged_at IS NULL LIMIT 200',
  );
  for (const { id } of files) {
    await callProvider('DELETE', `/objects/${id}`);
    await db.query('UPDATE files SET purged_at = now() WHERE id = $1', [id]);
  }
}
