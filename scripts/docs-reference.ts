/**
 * Writes the pages that are generated as a whole: `npm run docs`.
 * `test/docs-reference.medium.test.ts` fails if one is out of date.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { apiPage } from './reference/api-page.ts';
import { commandsPage } from './reference/commands-page.ts';
import { root } from './reference/pages.ts';

export const generatedPages = {
  'docs/reference/commands.md': commandsPage,
  'docs/reference/api.md': apiPage,
};

if (import.meta.main)
  for (const [path, generate] of Object.entries(generatedPages))
    writeFileSync(join(root, path), await generate());
