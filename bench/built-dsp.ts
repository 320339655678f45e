/** The command line as the package has it. After an edit, `bin/dsp.js` runs the sources. */
const main = new URL('../dist/src/cli/main.js', import.meta.url).href;
const program = `await (await import(${JSON.stringify(main)})).main(process.argv.slice(1));`;

/** The arguments with which Node runs `dsp ARGS`. Needs `npm run build`. */
export const builtDsp = (...args: readonly string[]): string[] => [
  '--input-type=module',
  '--eval',
  program,
  '--',
  ...args,
];
