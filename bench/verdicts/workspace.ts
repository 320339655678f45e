/**
 * A temporary project with copies of a built dsp and of the pairs. A board takes hours, and edits
 * to the checkout in that time must not reach its runs.
 */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { stampName } from '../../src/cli/build-stamp.ts';
import { installLocked } from '../../test/support/locked-packages.ts';
import { filesOf } from './pair-files.ts';
import { type Pair, repository } from './pair.ts';

/** What a program may import without `packages`. They are dependencies of this repository. */
const drivers = ['pg', 'mysql2', 'ioredis', 'nodemailer', 'vitest'];

export class Workspace implements Disposable {
  readonly #path = fs.mkdtempSync(join(tmpdir(), 'verdicts-'));
  readonly #dsp = join(this.#path, 'dsp');
  readonly launcher = join(this.#dsp, 'bin/dsp.js');

  /** Returns the digest of the sources from which the checkout was built. */
  installDsp(checkout: string): string {
    for (const name of ['package.json', 'bin', 'dist'])
      fs.cpSync(join(checkout, name), join(this.#dsp, name), { recursive: true });
    for (const name of ['node_modules', 'docs', 'examples'])
      fs.symlinkSync(join(checkout, name), join(this.#dsp, name));
    fs.mkdirSync(join(this.#path, 'node_modules'));
    fs.symlinkSync(this.#dsp, join(this.#path, 'node_modules/dsp-harness'));
    for (const name of drivers)
      fs.symlinkSync(
        join(repository, 'node_modules', name),
        join(this.#path, 'node_modules', name),
      );
    fs.writeFileSync(join(this.#path, 'package.json'), JSON.stringify({ type: 'module' }));
    // Databases run as other users.
    fs.chmodSync(this.#path, 0o755);
    return fs.readFileSync(join(this.#dsp, 'dist', stampName), 'utf8');
  }

  copy(pair: Pair): void {
    for (const path of filesOf(pair)) fs.cpSync(join(repository, path), this.pathOf(pair, path));
  }

  async build(pair: Pair): Promise<void> {
    const { packages, build, program } = pair;
    if (packages !== undefined)
      await installLocked(packages, this.pathOf(pair, packages), this.#dsp);
    if (build !== undefined) await execa('sh', ['-c', build], { cwd: this.pathOf(pair, program) });
  }

  /** The pair's copy of a path in the repository. */
  pathOf({ name }: Pair, path: string): string {
    return join(this.#path, 'pairs', name, path);
  }

  [Symbol.dispose](): void {
    fs.rmSync(this.#path, { recursive: true, force: true });
  }
}
