/**
 * Compiles the C code for wrong clocks: `node scripts/build-clock-code.ts` writes the machine code
 * of `vdso-clock.c` and `native.c` into `vdso-clock-code.ts` and `native-code.ts`. All are
 * committed, so that neither building nor using dsp needs a compiler.
 *
 * `--check [FOLDER]` writes nothing, and exits 1 if those files have other bytes than the compiler
 * produces. Both forms exit 69 without the gcc and binutils that `.ci/versions` pins.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isDeepStrictEqual, parseArgs, parseEnv } from 'node:util';
import { deflateSync, inflateSync } from 'node:zlib';

interface VdsoClock {
  readonly bytes: Buffer;
  readonly entries: Readonly<Record<string, number>>;
  readonly settings: number;
}

const { values, positionals } = parseArgs({
  options: { check: { type: 'boolean' } },
  allowPositionals: true,
});
const folder = positionals[0] ?? fileURLToPath(new URL('../src/runtimes/clocks/', import.meta.url));
using temporary = mkdtempDisposableSync(join(tmpdir(), 'clock-code-'));
const script = join(temporary.path, 'link.ld');
const specs = join(temporary.path, 'specs');
const linked = join(temporary.path, 'linked');

// Without -fno-ident, the output would name the revision of the gcc package.
const commonFlags =
  '-std=gnu23 -Os -Wall -Werror -fPIC -ffreestanding -nostdlib -mgeneral-regs-only -fno-ident ' +
  '-fno-stack-protector -fcf-protection=none -fno-asynchronous-unwind-tables -Wl,--build-id=none';

function compile(source: string, flags: string, ...more: readonly string[]): void {
  const all = [...`${commonFlags} ${flags}`.split(' '), ...more];
  // conda-forge's specs would write the folder of the compiler into the output, as its rpath.
  writeFileSync(specs, execFileSync('gcc', ['-dumpspecs']));
  execFileSync('gcc', [`-specs=${specs}`, ...all, join(folder, source), '-o', linked]);
}

const literal = (bytes: Buffer, indent: string): string =>
  bytes
    .toString('base64')
    .match(/.{1,88}/g)!
    .map((line) => `'${line}'`)
    .join(` +\n${indent}`);

const heading = (source: string): string =>
  `/** Machine code of \`${source}\`, written by \`scripts/build-clock-code.ts\`. */`;

function compileVdsoClock(): VdsoClock {
  const layout = '. = 0; .code : { *(.text) } . = 4096; .bss : { *(.bss) } /DISCARD/ : { *(*) }';
  writeFileSync(script, `SECTIONS { ${layout} }`);
  compile('tracer/vdso-clock.c', '-static -fno-toplevel-reorder -Wl,--entry=0', '-T', script);
  const symbols = execFileSync('nm', [linked], { encoding: 'utf8' });
  const offsetOf = (name: string): number =>
    parseInt(new RegExp(`^(\\w+) \\w ${name}$`, 'm').exec(symbols)![1]!, 16);
  const functions = ['clock_gettime', 'gettimeofday', 'time'];
  execFileSync('objcopy', ['-O', 'binary', linked]);
  return {
    bytes: readFileSync(linked),
    entries: Object.fromEntries(functions.map((name) => [name, offsetOf(name)])),
    settings: offsetOf('node'),
  };
}

function writeVdsoClock({ bytes, entries, settings }: VdsoClock): void {
  const offsets = Object.entries(entries).map(([name, offset]) => `${name}: ${offset}`);
  writeFileSync(
    join(folder, 'tracer/vdso-clock-code.ts'),
    `${heading('vdso-clock.c')}
export const vdsoClockCode = {
  bytes: Buffer.from(
    ${literal(bytes, '      ')},
    'base64',
  ),
  /** Where the functions begin, and the settings. */
  entries: { ${offsets.join(', ')} },
  settings: ${settings},
} as const;
`,
  );
}

/** As a program it is not relocated, so its data must contain no addresses. */
function compileNative(): Buffer {
  compile('native.c', '-shared -s -Wl,--entry=start,-z,noexecstack,-z,noseparate-code');
  return readFileSync(linked);
}

function writeNative(bytes: Buffer): void {
  writeFileSync(
    join(folder, 'native-code.ts'),
    `${heading('native.c')}

/** An ELF file, deflated. */
export const nativeCode: string =
  ${literal(deflateSync(bytes, { level: 9 }), '  ')};
`,
  );
}

async function committed(name: string): Promise<Record<string, unknown>> {
  const url = pathToFileURL(join(folder, `${name}-code.ts`));
  return (await import(url.href)) as Record<string, unknown>;
}

function compare(name: string, found: unknown, compiled: unknown): void {
  if (isDeepStrictEqual(found, compiled)) return;
  const remedy = 'run node scripts/build-clock-code.ts';
  process.stderr.write(`${name}-code.ts is not the machine code of ${name}.c; ${remedy}\n`);
  process.exitCode = 1;
}

async function check(): Promise<void> {
  const { vdsoClockCode } = await committed('tracer/vdso-clock');
  compare('tracer/vdso-clock', vdsoClockCode, compileVdsoClock());
  // The inflated bytes are compared, because versions of zlib deflate them differently.
  const { nativeCode } = await committed('native');
  compare('native', inflateSync(Buffer.from(nativeCode as string, 'base64')), compileNative());
}

/** GNU tools end their first line with the version. */
function versionOf(program: string): string | undefined {
  const { status, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  return status === 0 ? /\S+$/m.exec(stdout)?.[0] : undefined;
}

/** gcc has its own binutils, which need not be those on PATH. */
const linker = (): string =>
  execFileSync('gcc', ['-print-prog-name=ld'], { encoding: 'utf8' }).trim();

const pins = readFileSync(new URL('../.ci/versions', import.meta.url), 'utf8');
const { gcc_version: gcc, binutils_version: binutils } = parseEnv(pins);
if (process.arch !== 'x64' || versionOf('gcc') !== gcc || versionOf(linker()) !== binutils) {
  process.stderr.write(`the clock code needs gcc ${gcc} and binutils ${binutils} on x86-64\n`);
  process.exitCode = 69;
} else if (values.check === true) {
  await check();
} else {
  writeVdsoClock(compileVdsoClock());
  writeNative(compileNative());
}
