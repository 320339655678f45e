/** The package as users get it, for benchmarks of whole processes. Needs `npm run build`. */
import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';

const root = join(import.meta.dirname, '..');

/**
 * Packs the checkout and unpacks it into the `node_modules` of `project`, with the checkout's
 * dependencies. Returns the path of its launcher.
 */
export async function installPacked(project: string): Promise<string> {
  const installed = join(project, 'node_modules', 'dsp-harness');
  mkdirSync(installed, { recursive: true });
  await execa({ cwd: root })`npm pack --ignore-scripts --pack-destination ${project}`;
  const packed = readdirSync(project).find((name) => name.endsWith('.tgz'))!;
  await execa`tar -xzf ${join(project, packed)} -C ${installed} --strip-components 1`;
  symlinkSync(join(root, 'node_modules'), join(installed, 'node_modules'));
  return join(installed, 'bin', 'dsp.js');
}
