/** Packs the package, and prepares projects to install it with npm. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';

const root = join(import.meta.dirname, '../..');

/** Makes npm use the cache that `npm ci` has filled. */
export const fromCache = {
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_update_notifier: 'false',
} as const;

/** Returns the path of the packed file. Does not build, because other tests are using `dist/`. */
export async function packInto(folder: string): Promise<string> {
  const args = ['pack', '--ignore-scripts', '--loglevel=error', '--pack-destination', folder];
  const { stdout } = await execa('npm', args, { cwd: root });
  return join(folder, stdout.trim());
}

/** A repository of the working tree, so that uncommitted changes are tested too. */
export async function gitUrlIn(folder: string): Promise<string> {
  const repository = join(folder, 'dsp.git');
  await execa('git', ['init', '--bare', repository]);
  const git = execa({ cwd: root, env: { GIT_DIR: repository, GIT_WORK_TREE: root } });
  await git`git add --all`;
  await git`git -c user.name=test -c user.email=test@example.com commit -qn --no-gpg-sign -m test`;
  return `git+file://${repository}`;
}

/** The next `npm install` takes what it needs from the checkout's lock, and prunes the rest. */
export function pinVersions(project: string): void {
  const lock = readFileSync(join(root, 'package-lock.json'), 'utf8');
  const { packages } = JSON.parse(lock) as { packages: object };
  const pinned = { lockfileVersion: 3, packages: { ...packages, '': {} } };
  writeFileSync(join(project, 'package-lock.json'), JSON.stringify(pinned));
}
