/** English singulars and plurals, to match the names of tables, paths and fields. */
import { createRequire } from 'node:module';
import type Pluralize from 'pluralize';
import { memoize } from '../data/memoize.ts';

let loaded: typeof Pluralize | undefined;

/** Loaded on first use, because only tests of services need it. */
const library = (): typeof Pluralize =>
  (loaded ??= createRequire(import.meta.url)('pluralize') as typeof Pluralize);

/** For a name that is shown or stored. To compare names, use `nounStem`. */
export const singularOf = (noun: string): string => library().singular(noun);

/**
 * A key that is equal for the singular and the plural of a name, in any case and with or without
 * underscores. It need not be a word: rules cannot tell `cookies` from `categories`, so `cookie`
 * goes through its plural, and both forms give `cooky`.
 */
export const nounStem = memoize((name): string => {
  const singular = singularOf(name.toLowerCase().replaceAll('_', ''));
  // The rules leave `canva` and `canvase`, and in a compound name `quiz` and `quizz`.
  return singularOf(library().plural(singular)).replace(/(?<=.)se$|(?<=z)z$/, '');
});

/** The stem of what a column or field refers to: that of `orders` for `order_id` and `orderIds`. */
export const referenceStem = (name: string): string =>
  nounStem(name.replace(/(?<=[^_])_*ids?$/i, ''));
