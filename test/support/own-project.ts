/**
 * A folder of a user's, outside the checkout, in which dsp-harness is installed as these sources
 * build it.
 */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { builtPackage } from './built.ts';
import { launcher } from './dsp.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const local = (name: string): string => join(root, 'node_modules', name);

export interface OwnProject extends Disposable {
  readonly folder: string;
  write(name: string, text: string): void;
  /** Starts `dsp …` in the folder; any exit status is an answer. */
  dsp(...args: readonly string[]): ReturnType<typeof run>;
  /** The same in a folder beside it, where no configuration is. */
  dspElsewhere(...args: readonly string[]): ReturnType<typeof run>;
  readonly elsewhere: string;
  /** What the compiler says of a file, under the strictest settings that a project may have. */
  typeErrors(file: string): Promise<string>;
}

const run = (folder: string, args: readonly string[]) =>
  execa(process.execPath, [launcher, ...args], {
    cwd: folder,
    reject: false,
    stdin: 'ignore',
    env: { CI: 'true', NO_COLOR: '1', DSP_IMAGE: '' },
    cleanup: true,
  });

const strictest = [
  '--noEmit',
  '--strict',
  '--module',
  'nodenext',
  '--target',
  'es2024',
  '--types',
  'node',
  '--noUncheckedIndexedAccess',
  '--noPropertyAccessFromIndexSignature',
  '--exactOptionalPropertyTypes',
  '--noUnusedLocals',
  '--noUnusedParameters',
  '--verbatimModuleSyntax',
  '--erasableSyntaxOnly',
];

/** `packages` are those that the project has installed. */
export async function ownProject(packages: readonly string[] = ['redis']): Promise<OwnProject> {
  const holder = mkdtempSync(join(tmpdir(), 'dsp-own-'));
  const [folder, elsewhere] = ['project', 'elsewhere'].map((name) => join(holder, name)) as [
    string,
    string,
  ];
  mkdirSync(elsewhere);
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  symlinkSync(builtPackage, join(folder, 'node_modules', 'dsp-harness'));
  for (const name of ['@types/node', ...packages]) {
    const link = join(folder, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(local(name), link);
  }
  return {
    folder,
    elsewhere,
    write: (name, text) => writeFileSync(join(folder, name), text),
    dsp: (...args) => run(folder, args),
    dspElsewhere: (...args) => run(elsewhere, args),
    typeErrors: async (file) =>
      (await execa(local('.bin/tsc'), [...strictest, file], { cwd: folder, reject: false })).stdout,
    [Symbol.dispose]: () => rmSync(holder, { recursive: true, force: true }),
  };
}
