/** A copy of a checkout whose files may be changed. It shares the installed packages. */
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

const parts = 'bin checkers dist nemeses nodes src workloads examples/services package.json';
const own = join(import.meta.dirname, '../..');

export function copyCheckout(from: string, to: string): void {
  const filter = (path: string): boolean => !['node_modules', 'results'].includes(basename(path));
  for (const part of parts.split(' '))
    cpSync(join(from, part), join(to, part), { recursive: true, filter });
  symlinkSync(join(own, 'node_modules'), join(to, 'node_modules'));
}

/** Lets the services of the gallery run in the copy. */
export function linkGallery(to: string): void {
  const ofGallery = 'examples/services/node_modules';
  if (!existsSync(join(own, ofGallery))) throw new Error('run npm install in examples/services');
  mkdirSync(join(to, ofGallery));
  for (const name of readdirSync(join(own, ofGallery)))
    symlinkSync(
      name === 'dsp-harness' ? to : join(own, ofGallery, name),
      join(to, ofGallery, name),
    );
}
