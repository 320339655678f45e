/** The service of `test/fixtures/action-reports`, for tests and for the pictures of the docs. */
import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const shopFolder = fileURLToPath(new URL('../fixtures/action-reports', import.meta.url));

/** Copies it into a project that has express. Its pool becomes a package there. */
export function installShop(project: string): void {
  const pool = join(project, 'node_modules', 'small-pool');
  cpSync(shopFolder, project, { recursive: true });
  mkdirSync(pool, { recursive: true });
  renameSync(join(project, 'pool.mjs'), join(pool, 'index.mjs'));
  writeFileSync(join(pool, 'package.json'), '{ "main": "index.mjs" }');
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
}
