/** Splits the command line of `node` into Node's options, the program and its arguments. */
import type { Preload } from '../nodejs/program-entry.ts';
import { SimulatorRefusal } from '../simulator-refusal.ts';

export interface NodeOptions {
  /** Node's options, exactly as written. */
  readonly execArgv: readonly string[];
  /** `--require` before `--import`, as Node.js loads them. */
  readonly preloads: readonly Preload[];
  readonly hasTypeScriptLoader: boolean;
  /** The extra conditions for the `exports` of packages, from `--conditions`. */
  readonly conditions: readonly string[];
  readonly envFiles: readonly { readonly path: string; readonly isOptional: boolean }[];
  /** The program and its arguments. */
  readonly rest: readonly string[];
}

/** Options that the simulator implements. Each takes a value. */
const implemented =
  /^(-r|--require|--import|-C|--conditions|--env-file(-if-exists)?|--(experimental-)?loader)$/;
/** Options that take a value and are ignored, because a simulated program cannot notice them. */
const harmlessWithValue =
  /^--(disable-warning|dns-result-order|inspect-port|redirect-warnings|title|watch-path|report-\w*(dir|filename|signal)\w*|heapsnapshot-signal|network-family-autoselection-attempt-timeout)$/;
/** Other ignored options. These never take the next word as their value. */
const harmless =
  /^--(max-(old|semi)-space-size.*|stack-(size|trace-limit)|(no-)?(warnings|deprecation|enable-source-maps|network-family-autoselection|experimental-(strip-types|transform-types|sqlite|require-module|detect-module|modules|json-modules|specifier-resolution|fetch))|pending-deprecation|trace-.*|inspect|watch(-preserve-output)?|report-.*|use-(openssl|system|bundled)-ca|openssl-legacy-provider|optimize-for-size|no-node-snapshot|unhandled-rejections)$/;

/** These loaders are dropped, because dsp compiles TypeScript and maps stack traces itself. */
const typeScriptLoader =
  /^(tsx|ts-node|@swc-node\/register|@oxc-node\/core|esbuild-register|tsconfig-paths|source-map-support)(\/|$)/;

/** Throws a usage error for an option that is not simulated. `label` names the role in errors. */
export function nodeOptionsOf(words: readonly string[], label: string): NodeOptions {
  const options: [name: string, value: string][] = [];
  let index = 0;
  for (; words[index]?.startsWith('-') === true && words[index] !== '--'; index++) {
    // A value is either attached (`--require=x`) or the next word (`--require x`).
    const [written = '', attached] = words[index]!.split(/=(.*)/s);
    const name = written.replaceAll('_', '-');
    const takesValue = implemented.test(name) || harmlessWithValue.test(name);
    let value = attached ?? '';
    if (attached === undefined && takesValue) {
      index += 1;
      value = words[index] ?? '';
    }
    if (!isSimulated(name, value))
      throw unsupportedOptionError(`${written}${value && `=${value}`}`, label);
    options.push([name, value]);
  }
  const valuesOf = (...names: readonly string[]): string[] =>
    options.filter(([name]) => names.includes(name)).map(([, value]) => value);
  const preloads = [
    ...valuesOf('-r', '--require').map((name) => ({ name, isRequired: true })),
    ...valuesOf('--import').map((name) => ({ name, isRequired: false })),
  ];
  return {
    execArgv: words.slice(0, index),
    preloads: preloads.filter(({ name }) => !typeScriptLoader.test(name)),
    hasTypeScriptLoader: options.some(
      ([, value]) => typeScriptLoader.test(value) && !value.startsWith('source-map-support'),
    ),
    conditions: valuesOf('-C', '--conditions'),
    envFiles: options
      .filter(([name]) => name.startsWith('--env-file'))
      .map(([name, path]) => ({ path, isOptional: name !== '--env-file' })),
    rest: words.slice(words[index] === '--' ? index + 1 : index),
  };
}

/**
 * Whether the simulator accepts the option. Loaders and `--unhandled-rejections` are accepted only
 * with values that match what the simulator does anyway.
 */
function isSimulated(name: string, value: string): boolean {
  if (name.endsWith('loader')) return typeScriptLoader.test(value);
  if (name === '--unhandled-rejections') return value === 'throw' || value === 'strict';
  return [implemented, harmlessWithValue, harmless].some((names) => names.test(name));
}

const unsupportedOptionError = (option: string, label: string): Error =>
  new SimulatorRefusal(
    `${label} is started with ${option}, an option of Node.js that is not simulated`,
    'leave it out for this test; or --runtime process runs the command as it is',
  );
