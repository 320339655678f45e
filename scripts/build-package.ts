/**
 * Builds the package's code and declarations. Many small modules are bundled into a few large ones,
 * because loading them takes longer than most commands. Programs and entry points keep their paths,
 * and share their common code, so that a process has each module once.
 */
import { cp, glob, rm } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { rolldown } from 'rolldown';
import { lazyBuiltIns } from './bundle/built-ins.ts';
import { libraries } from './bundle/libraries.ts';
import { ownUrls } from './bundle/own-urls.ts';
import { startupChunks } from './bundle/startup-chunks.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
/** Sources that dsp builds on the user's machine. */
const copied = [
  'src/runtimes/docker/node.Dockerfile',
  'src/runtimes/coverage/recorder.cjs',
  'src/simulator/stepping/shared.h',
  'src/simulator/stepping/library',
  'src/simulator/stepping/conductor',
];
const entries = ['src/index.ts', 'src/cli/commands/index.ts', 'src/cli/help.ts'];
const programs = '{src,nodes}/**/{main,*-main}.ts';
/** A container gets this program without the rest of dsp, so it must share no chunk. */
const mailProgram = 'src/services/databases/mail-main.ts';

/** Fills `folder`, which is the package's `dist`. */
export async function buildPackage(folder: string): Promise<void> {
  // Types are checked by `npm run typecheck`. Each further thread would infer the same types again.
  const flags = ['--emitDeclarationOnly', '--noCheck', '--singleThreaded'];
  const options = ['-p', 'tsconfig.build.json', ...flags, '--outDir', folder];
  await Promise.all([
    execa('tsc', options, { cwd: root, preferLocal: true, stdio: 'inherit' }),
    bundle(folder),
    bundleAssertions(join(folder, 'src/assert')),
    bundleMailProgram(folder),
    ...copied.map((path) => cp(join(root, path), join(folder, path), { recursive: true })),
  ]);
  await cp(join(folder, 'src/assert/index.d.ts'), join(folder, 'src/assert/index.d.cts'));
}

/** One file that a service can load or copy by itself, on any version of Node.js. */
async function bundleAssertions(folder: string): Promise<void> {
  await using build = await rolldown({ cwd: root, input: 'src/assert/index.ts', platform: 'node' });
  await build.write({ file: join(folder, 'index.js') });
  await build.write({ file: join(folder, 'index.cjs'), format: 'cjs' });
}

async function bundleMailProgram(folder: string): Promise<void> {
  // `mail()` mounts the packages that the program imports, so they are not bundled.
  const external = /^[^./]/;
  const input = join(root, mailProgram);
  await using build = await rolldown({ cwd: root, input, platform: 'node', external });
  await build.write({ file: join(folder, `${withoutEnding(mailProgram)}.js`) });
}

async function bundle(folder: string): Promise<void> {
  const exclude = ['src/**/page', mailProgram];
  const found = await Array.fromAsync(glob(programs, { cwd: root, exclude }));
  await using build = await rolldown({
    cwd: root,
    input: Object.fromEntries([...entries, ...found].map((path) => [withoutEnding(path), path])),
    // The launcher checks Node's version. oclif's own check would load semver for nothing.
    transform: { define: { 'process.env.OCLIF_DISABLE_ENGINE_WARNING': '"true"' } },
    // On a busy machine, `npm ci` would warn that the build is slow.
    checks: { bundlerTimings: false },
    preserveEntrySignatures: 'allow-extension',
    platform: 'node',
    plugins: [libraries(), ownUrls(root), lazyBuiltIns()],
  });
  const { output } = await build.write({
    dir: folder,
    chunkFileNames: 'src/shared/[name].js',
    codeSplitting: { groups: [startupChunks(root)] },
    comments: false,
    sourcemap: 'hidden',
    // The folder is moved to `dist` afterwards.
    sourcemapPathTransform: (source, map) =>
      relative(dirname(join(root, 'dist', relative(folder, map))), join(dirname(map), source)),
  });
  // Only the coverage of the demo systems needs source maps.
  const demo = join(root, 'nodes/');
  for (const chunk of output)
    if (chunk.type === 'chunk' && !chunk.moduleIds.some((id) => id.startsWith(demo)))
      await rm(join(folder, `${chunk.fileName}.map`), { force: true });
}

const withoutEnding = (path: string): string => path.slice(0, -'.ts'.length);
