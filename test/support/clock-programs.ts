/** Compiles the programs of `test/fixtures/clocks`. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Returns the path of the program. */
export function compileClockProgram(name: string, folder: string, ...flags: string[]): string {
  const source = fileURLToPath(new URL(`../fixtures/clocks/${name}.c`, import.meta.url));
  const program = join(folder, [name, ...flags].join(''));
  execFileSync('cc', [source, '-o', program, '-pthread', '-lrt', ...flags]);
  return program;
}
