/**
 * Vitest's global set-up for the end-to-end tests. It creates the folder that holds the private
 * temporary folder of each test file (see `setup.ts`), and removes it after the last file.
 */
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { removeOrWarn } from './private-folder.ts';

declare module 'vitest' {
  interface ProvidedContext {
    temporaryRoot: string;
  }
}

export function setup(project: TestProject): () => void {
  // The name is short, because the path of a Unix socket below it may have only about 100 bytes.
  const root = mkdtempSync(join(tmpdir(), 't'));
  // Tests run programs as other users.
  chmodSync(root, 0o755);
  project.provide('temporaryRoot', root);
  return () => removeOrWarn(root);
}
