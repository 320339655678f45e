/** A private temporary folder that is removed on disposal, for building a database template. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The default parent gives a path that is short enough for a Unix socket. */
export function scratchFolder(parent: string = tmpdir()): { readonly path: string } & Disposable {
  const path = mkdtempSync(join(parent, 'dsp-setup-'));
  return { path, [Symbol.dispose]: () => rmSync(path, { recursive: true, force: true }) };
}
