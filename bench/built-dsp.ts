import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The arguments with which Node runs `dsp ARGS`. Needs `npm run build`. */
export const builtDsp = (...args: readonly string[]): string[] =>
  builtDspIn(join(import.meta.dirname, '..'), ...args);

/** The same for the build in a folder. After an edit, its `bin/dsp.js` would run the sources. */
export function builtDspIn(folder: string, ...args: readonly string[]): string[] {
  const main = pathToFileURL(join(folder, 'dist/src/cli/main.js')).href;
  const program = `await (await import(${JSON.stringify(main)})).main(process.argv.slice(1));`;
  return ['--input-type=module', '--eval', program, '--', ...args];
}
