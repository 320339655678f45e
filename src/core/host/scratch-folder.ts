/** A private temporary folder that is removed on disposal. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The default parent gives a path that is short enough for a Unix socket. */
export const scratchFolder = (parent: string = tmpdir()): { readonly path: string } & Disposable =>
  mkdtempDisposableSync(join(parent, 'dsp-setup-'));
