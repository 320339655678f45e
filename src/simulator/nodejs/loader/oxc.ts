/** Oxc's parser, TypeScript compiler and resolver, which come with rolldown. */
import { createRequire } from 'node:module';
import type * as experimental from 'rolldown/experimental';
import type * as utils from 'rolldown/utils';

/**
 * Environment variables that Oxc's allocator reads when it is loaded. By default it keeps nearly
 * empty huge pages, which wastes memory in each of dsp's parallel worker processes.
 */
const allocator = { MIMALLOC_ALLOW_THP: '0', MIMALLOC_PURGE_DELAY: '0' };

const require = createRequire(import.meta.url);

/** Loads Oxc with the allocator's variables set temporarily. Values set by the user win. */
function load(): typeof utils {
  const unset = Object.entries(allocator).filter(([name]) => process.env[name] === undefined);
  Object.assign(process.env, Object.fromEntries(unset));
  try {
    return require('rolldown/utils') as typeof utils;
  } finally {
    for (const [name] of unset) delete process.env[name];
  }
}

let loaded: typeof utils | undefined;

export const oxc = (): typeof utils => (loaded ??= load());

/** Resolves as `tsx` does: with the `paths` of `tsconfig.json`, and with `.js` for `.ts`. */
export function typeScriptResolver(conditions: readonly string[]): experimental.ResolverFactory {
  const { ResolverFactory } = require('rolldown/experimental') as typeof experimental;
  return new ResolverFactory({
    tsconfig: 'auto',
    conditionNames: [...conditions],
    extensions: ['.ts', '.tsx', '.js', '.jsx', '.json'],
    extensionAlias: {
      '.js': ['.js', '.ts', '.tsx'],
      '.jsx': ['.jsx', '.tsx'],
      '.mjs': ['.mjs', '.mts'],
      '.cjs': ['.cjs', '.cts'],
    },
  });
}

/**
 * Resolves one of Oxc's runtime helpers to dsp's own copy; undefined for any other name. Compiled
 * decorators import these helpers, and the program does not have them installed.
 */
export const helperNamed = (name: string): string | undefined =>
  name.startsWith('@oxc-project/runtime/helpers/') ? require.resolve(name) : undefined;

export const isTypeScript = (path: string): boolean => /\.([cm]?ts|[jt]sx)$/.test(path);
