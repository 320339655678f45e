/**
 * Compiles the clock functions of nodes with wrong clocks: `node scripts/build-vdso-clock.ts`
 * writes the machine code of `vdso-clock.c` into `vdso-clock-code.ts`. Needs gcc on x86-64. Both
 * files are committed, so that neither building nor using dsp needs a compiler.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../src/runtimes/clocks/', import.meta.url));
const temporary = mkdtempSync(join(tmpdir(), 'vdso-clock-'));
const [script, linked, code] = ['link.ld', 'linked', 'code'].map((name) => join(temporary, name));

/** One piece without gaps: the functions in their order, then the settings. */
const layout =
  'SECTIONS { . = 0; .code : { *(.text) . = ALIGN(8); *(.data) } /DISCARD/ : { *(*) } }';
const flags =
  '-Os -fPIC -ffreestanding -nostdlib -static -mgeneral-regs-only -fno-stack-protector ' +
  '-fcf-protection=none -fno-asynchronous-unwind-tables -fno-toplevel-reorder ' +
  '-Wl,--build-id=none,--entry=0,--no-warn-rwx-segments';

try {
  writeFileSync(script!, layout);
  execFileSync('gcc', [
    ...flags.split(' '),
    '-T',
    script!,
    join(folder, 'vdso-clock.c'),
    '-o',
    linked!,
  ]);
  execFileSync('objcopy', ['-O', 'binary', linked!, code!]);
  const symbols = execFileSync('nm', [linked!], { encoding: 'utf8' });
  const offsetOf = (name: string): number =>
    parseInt(new RegExp(`^(\\w+) \\w ${name}$`, 'm').exec(symbols)![1]!, 16);
  if (offsetOf('clock_gettime') !== 0) throw new Error('clock_gettime must come first');
  const lines = readFileSync(code!)
    .toString('base64')
    .match(/.{1,88}/g)!;
  writeFileSync(
    join(folder, 'vdso-clock-code.ts'),
    `/** Machine code of \`vdso-clock.c\`, written by \`scripts/build-vdso-clock.ts\`. */
export const vdsoClockCode = {
  bytes: Buffer.from(
${lines.map((line) => `    '${line}'`).join(' +\n')},
    'base64',
  ),
  /** Where other functions than \`clock_gettime\` begin, and the settings. */
  gettimeofday: ${offsetOf('gettimeofday')},
  time: ${offsetOf('time')},
  settings: ${offsetOf('node')},
} as const;
`,
  );
} finally {
  rmSync(temporary, { recursive: true });
}
