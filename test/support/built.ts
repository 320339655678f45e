/**
 * Builds the package once before the end-to-end tests, which start `dsp` over a thousand times: the
 * build starts in two thirds of the CPU time that the sources take, and it is what users install.
 */
import { cpSync, globSync, mkdirSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** A copy without `src`, because the launcher prefers the sources where it finds them. */
export const builtPackage = join(root, 'node_modules', '.cache', 'dsp-built');

/** Vitest's global set-up. */
export async function setup(): Promise<void> {
  if (isStale()) await execa('npm', ['run', '--silent', 'build'], { cwd: root });
  rmSync(builtPackage, { recursive: true, force: true });
  mkdirSync(builtPackage, { recursive: true });
  for (const name of ['package.json', 'bin', 'dist'])
    cpSync(join(root, name), join(builtPackage, name), { recursive: true });
  for (const name of ['docs', 'examples']) symlinkSync(join(root, name), join(builtPackage, name));
}

function isStale(): boolean {
  const changedMs = (path: string): number =>
    statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = globSync('{src,nodes,checkers,nemeses,workloads,scripts}/**', { cwd: root });
  const builtMs = changedMs('dist/src/index.js');
  return sources.some((path) => !path.endsWith('.test.ts') && changedMs(path) >= builtMs);
}
