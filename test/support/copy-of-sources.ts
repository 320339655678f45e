/** A temporary copy of the sources, which a test extends as a contributor would. */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const sources = ['bin', 'src', 'nodes', 'checkers', 'workloads', 'nemeses', 'dist/report'];
const settings = ['package.json', 'tsconfig.json', 'tsconfig.build.json'];

interface Registration {
  readonly import: string;
  /** The text in the registry that the new line follows. */
  readonly after: string;
  readonly line: string;
}

export function copyOfSources() {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-sources-'));
  for (const path of [...sources, ...settings])
    cpSync(join(root, path), join(folder, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));

  const register = (path: string, { import: imported, after, line }: Registration): void => {
    const file = join(folder, path);
    const text = readFileSync(file, 'utf8');
    expect(text).toContain(after);
    writeFileSync(file, `${imported}\n${text.replace(after, `${after}\n  ${line}`)}`);
  };
  const dspIn = (cwd: string, ...args: readonly string[]) =>
    execa(process.execPath, [join(folder, 'bin/dsp.js'), ...args], {
      cwd,
      reject: false,
      env: { CI: 'true', NO_COLOR: '1' },
    });
  const typecheck = () =>
    execa('tsc', ['-p', 'tsconfig.build.json', '--noEmit'], {
      cwd: folder,
      preferLocal: true,
      reject: false,
    });

  return {
    folder,
    register,
    dspIn,
    dsp: (...args: readonly string[]) => dspIn(folder, ...args),
    typecheck,
    remove: (): void => rmSync(folder, { recursive: true }),
  };
}
