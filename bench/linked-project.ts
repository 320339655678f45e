/** Gives an installed project another build of dsp, without changing the project's own folder. */
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

/**
 * Fills `copy` with the project's files and with links to its folders and packages. Files and
 * `sourceFolders` are copied, because Node resolves a linked file's imports from its real path.
 */
export function linkProject(
  project: string,
  copy: string,
  build: string,
  sourceFolders: readonly string[] = [],
): void {
  rmSync(copy, { recursive: true, force: true });
  mkdirSync(join(copy, 'node_modules'), { recursive: true });
  for (const entry of readdirSync(project, { withFileTypes: true })) {
    const [from, to] = [join(project, entry.name), join(copy, entry.name)];
    if (entry.isFile() || sourceFolders.includes(entry.name))
      cpSync(from, to, { recursive: true, filter: (path) => basename(path) !== 'results' });
    else if (!['node_modules', 'results'].includes(entry.name)) symlinkSync(from, to);
  }
  const packages = join(project, 'node_modules');
  for (const name of existsSync(packages) ? readdirSync(packages) : [])
    if (name !== 'dsp-harness') symlinkSync(join(packages, name), join(copy, 'node_modules', name));
  symlinkSync(build, join(copy, 'node_modules/dsp-harness'));
}
