/** Installs one release of an application into a cache folder, where later runs reuse it. */
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import type { Application } from './manifest.ts';

export const checkout = fileURLToPath(new URL('../..', import.meta.url));

export const installsFolder = resolve(
  process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'),
  'dsp-applications',
);

/** Returns a folder with the release, the current configuration, and a link to this checkout. */
export async function install(
  application: Application,
  version: string,
  cache: string,
): Promise<string> {
  const folder = join(cache, `${application.name}-${version}`);
  // Written last, so an interrupted install is repeated. A Python venv cannot be moved into place.
  const stamp = join(folder, '.installed');
  const digest = digestOf(application);
  const isInstalled = fs.existsSync(stamp) && fs.readFileSync(stamp, 'utf8') === digest;
  if (!isInstalled) fs.rmSync(folder, { recursive: true, force: true });
  fs.cpSync(application.folder, folder, { recursive: true });
  if (!isInstalled) {
    // Without a package.json, npm would install into a parent folder.
    const packageFile = join(folder, 'package.json');
    if (!fs.existsSync(packageFile)) fs.writeFileSync(packageFile, '{ "type": "module" }\n');
    await execa('sh', ['-ec', application.install.join('\n')], {
      cwd: folder,
      stdin: 'ignore',
      env: { VERSION: version, DO_NOT_TRACK: '1' },
    });
    fs.writeFileSync(stamp, digest);
  }
  const link = join(folder, 'node_modules/dsp-harness');
  fs.mkdirSync(join(folder, 'node_modules'), { recursive: true });
  fs.rmSync(link, { force: true });
  fs.symlinkSync(checkout, link);
  return folder;
}

/** Covers only the commands and their input files, so an edited configuration needs no install. */
function digestOf({ folder, install: commands }: Application): string {
  const inputs = fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .filter(({ name }) => name.startsWith('package') || commands.join().includes(name))
    .map(({ name }) => fs.readFileSync(join(folder, name), 'utf8'));
  return hash('sha256', JSON.stringify([commands, inputs]));
}
