/**
 * Compiles the C code for wrong clocks: `node scripts/build-clock-code.ts` writes the machine code
 * of `vdso-clock.c` and `native.c` into `vdso-clock-code.ts` and `native-code.ts`. Needs gcc on
 * x86-64. All are committed, so that neither building nor using dsp needs a compiler.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deflateSync } from 'node:zlib';

const folder = fileURLToPath(new URL('../src/runtimes/clocks/', import.meta.url));
const temporary = mkdtempSync(join(tmpdir(), 'clock-code-'));
const script = join(temporary, 'link.ld');
const linked = join(temporary, 'linked');

const commonFlags =
  '-Os -Wall -Werror -fPIC -ffreestanding -nostdlib -mgeneral-regs-only -fno-stack-protector ' +
  '-fcf-protection=none -fno-asynchronous-unwind-tables -Wl,--build-id=none';

function compile(source: string, flags: string, ...more: readonly string[]): void {
  const all = [...`${commonFlags} ${flags}`.split(' '), ...more];
  execFileSync('gcc', [...all, join(folder, source), '-o', linked]);
}

const literal = (bytes: Buffer, indent: string): string =>
  bytes
    .toString('base64')
    .match(/.{1,88}/g)!
    .map((line) => `${indent}'${line}'`)
    .join(' +\n');

const heading = (source: string): string =>
  `/** Machine code of \`${source}\`, written by \`scripts/build-clock-code.ts\`. */`;

function buildVdsoClock(): void {
  const layout = '. = 0; .code : { *(.text) } . = 4096; .bss : { *(.bss) } /DISCARD/ : { *(*) }';
  writeFileSync(script, `SECTIONS { ${layout} }`);
  compile('tracer/vdso-clock.c', '-static -fno-toplevel-reorder -Wl,--entry=0', '-T', script);
  const symbols = execFileSync('nm', [linked], { encoding: 'utf8' });
  const offsetOf = (name: string): number =>
    parseInt(new RegExp(`^(\\w+) \\w ${name}$`, 'm').exec(symbols)![1]!, 16);
  const entries = ['clock_gettime', 'gettimeofday', 'time'].map((n) => `${n}: ${offsetOf(n)}`);
  execFileSync('objcopy', ['-O', 'binary', linked]);
  writeFileSync(
    join(folder, 'tracer/vdso-clock-code.ts'),
    `${heading('vdso-clock.c')}
export const vdsoClockCode = {
  bytes: Buffer.from(
${literal(readFileSync(linked), '    ')},
    'base64',
  ),
  /** Where the functions begin, and the settings. */
  entries: { ${entries.join(', ')} },
  settings: ${offsetOf('node')},
} as const;
`,
  );
}

/** As a program it is not relocated, so its data must contain no addresses. */
function buildNative(): void {
  compile('native.c', '-shared -s -Wl,--entry=start,-z,noexecstack,-z,noseparate-code');
  writeFileSync(
    join(folder, 'native-code.ts'),
    `${heading('native.c')}

/** An ELF file, deflated. */
export const nativeCode: string =
${literal(deflateSync(readFileSync(linked), { level: 9 }), '  ')};
`,
  );
}

try {
  buildVdsoClock();
  buildNative();
} finally {
  rmSync(temporary, { recursive: true });
}
