import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const blog = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const comments = defineWorkload({
  system: blog,
  keys: 200,
  actions: {
    comment: ({ http, key, id }) => http.post(`/posts/${key}/comments`, { id }),
    read: ({ http, key }) => http.get(`/posts/${key}/comments`),
  },
  once: {
    // Reads as users do, through the cache.
    comment: async ({ http, sql }) => {
      const posts = await sql('SELECT id FROM posts');
      const shown = [];
      for (const { id } of posts) shown.push(...(await http.get(`/posts/${id}/comments`)));
      return shown;
    },
  },
});

export default defineConfig({
  ...settings,
  systems: { blog },
  workloads: { comments },
  system: 'blog',
  workload: 'comments',
});
