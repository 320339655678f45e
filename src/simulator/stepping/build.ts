/**
 * Compiles the C code that runs a real database step by step in virtual time. The library is
 * preloaded into the server, and replaces functions of libc. The conductor is a helper process that
 * schedules the server's threads. The result is cached for each version of the sources.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { environmentError } from '../../core/errors.ts';
import { installedPaths } from '../../core/host/installed.ts';
import { cachedTemplate } from '../../core/host/template-cache.ts';
import { shortened } from '../../core/text/visible-text.ts';

export interface SteppingTools {
  /** Preloaded into the server. */
  readonly library: string;
  readonly conductor: string;
}

export const processRuntimeHint =
  '--runtime process runs the same system without stepping its databases';

const sourceFolder = fileURLToPath(new URL('.', import.meta.url));

/** Unused parameters are allowed, because a replacement must keep the signature of the original. */
const warnings = ['-Wall', '-Wextra', '-Wno-unused-parameter'];
/** `_FORTIFY_SOURCE` is off, because its headers would define some of the replaced functions. */
const flags = ['-std=gnu23', '-O2', '-D_GNU_SOURCE', '-U_FORTIFY_SOURCE', ...warnings];
const libraryFlags = ['-shared', '-fPIC', '-fvisibility=hidden', '-pthread', '-ldl'];

let sourceDigest: string | undefined;

/** Throws an environment error if this host cannot build the tools. */
export async function steppingTools(): Promise<SteppingTools> {
  const { platform, arch } = process;
  if (platform !== 'linux')
    throw environmentError(
      '--runtime sim runs databases on Linux only',
      'run dsp in a Linux container (docs/guides/simulator.md#on-a-mac), or use --runtime docker',
    );
  sourceDigest ??= digestOfSources();
  const folder = await cachedTemplate('stepping', { sourceDigest, flags, arch }, async (into) => {
    await compileInto(into);
  });
  return toolsIn(folder);
}

/** Compiles both tools into `folder`, and resolves with the compiler's warnings. */
export async function compileInto(folder: string): Promise<string> {
  const [compiler] = ['cc', 'gcc', 'clang'].flatMap(installedPaths);
  if (compiler === undefined)
    throw environmentError(
      '--runtime sim needs a C compiler, once, to run databases, and there is no cc',
      `apt-get install gcc libc6-dev; or ${processRuntimeHint}`,
    );
  mkdirSync(folder, { recursive: true });
  const { library, conductor } = toolsIn(folder);
  const compile = async (part: string, ...more: readonly string[]): Promise<string> => {
    const files = sourcesIn(part).filter((path) => path.endsWith('.c'));
    const options = { cwd: sourceFolder, reject: false };
    const { failed, stderr, message } = await execa(
      compiler,
      [...flags, ...files, ...more],
      options,
    );
    if (!failed) return stderr;
    const line = /^.*error.*$/m.exec(stderr)?.[0] ?? message ?? '';
    throw environmentError(
      `--runtime sim cannot compile its library for databases: ${shortened(line, 300)}`,
      'it needs a compiler for C23, such as GCC 14 or later, and glibc 2.30 or later with its ' +
        `headers (libc6-dev); or ${processRuntimeHint}`,
    );
  };
  // Waits for both compilers even if one fails, so that none is left running.
  const results = await Promise.allSettled([
    compile('library', ...libraryFlags, '-o', library),
    compile('conductor', '-o', conductor),
  ]);
  const failure = results.find((result) => result.status === 'rejected');
  if (failure !== undefined) throw failure.reason;
  return results.map((result) => (result.status === 'fulfilled' ? result.value : '')).join('');
}

const toolsIn = (folder: string): SteppingTools => ({
  library: join(folder, 'library.so'),
  conductor: join(folder, 'conductor'),
});

const sourcesIn = (part: string): string[] =>
  readdirSync(join(sourceFolder, part))
    .toSorted()
    .map((name) => join(part, name));

function digestOfSources(): string {
  const hash = createHash('sha256');
  for (const path of ['shared.h', ...sourcesIn('library'), ...sourcesIn('conductor')])
    hash.update(readFileSync(join(sourceFolder, path)));
  return hash.digest('hex');
}
