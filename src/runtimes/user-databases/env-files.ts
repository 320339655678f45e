/** Reads the `.env` files that a program may load by itself, as dotenv libraries do. */
import { statSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import type { Variables } from '../../core/host/confinement.ts';
import { readText } from '../../core/text/decode-text.ts';
import { usageError } from '../../core/errors.ts';

export interface VariableSource {
  /** For messages: `.env`, `the shell`. */
  readonly name: string;
  readonly variables: Variables;
}

/** `.env`, its variants in Next.js, Rails and Symfony, and the files of `--env-file`. */
export function envFilesIn(
  folder: string,
  environment: Variables,
  command: readonly string[] = [],
): VariableSource[] {
  const { NODE_ENV, RAILS_ENV, APP_ENV } = environment;
  const mode = NODE_ENV ?? RAILS_ENV ?? APP_ENV ?? 'development';
  const named = [...command.join(' ').matchAll(/--env-file(?:-if-exists)?[= ](\S+)/g)];
  const standard = ['.env', '.env.local', `.env.${mode}`, `.env.${mode}.local`];
  return [...new Set([...standard, ...named.map(([, path]) => path!)])].map((name) =>
    readEnvFile(resolve(folder, name), environment),
  );
}

/** References such as `${DB_HOST}` are expanded; `environment` wins over earlier lines. */
export function readEnvFile(path: string, environment: Variables): VariableSource {
  const name = relative('.', path);
  const parsed = parseEnv(contentOf(path, name));
  const values = new Map(Object.entries({ ...parsed, ...environment }));
  // Each expansion uses up some of the budget, so that nested references cannot grow without limit.
  let budget = bytesMax;
  const expand = (value: string, depth: number): string =>
    value.replaceAll(reference, (_, braced?: string, fallback?: string, bare?: string) => {
      const variable = (braced ?? bare)!;
      const found = values.get(variable) || fallback || '';
      budget -= Math.max(found.length, referenceBytesMin);
      if (budget < 0) throw tooLarge(name);
      return depth < depthMax ? expand(found, depth + 1) : (fallback ?? '');
    });
  const entries = Object.entries(parsed).map(([key, value = '']) => [key, expand(value, 0)]);
  return { name, variables: Object.fromEntries(entries) };
}

/** Matches `${NAME}`, `${NAME:-fallback}`, `${NAME-fallback}` and `$NAME`. */
const reference = /\$\{(\w+)(?::?-([^{}]*))?\}|\$(\w+)/g;
/** The minimum cost of one reference. It limits the number of expansions, even of empty values. */
const referenceBytesMin = 64;
const depthMax = 20;
const bytesMax = 4 * 2 ** 20;

const tooLarge = (name: string): Error =>
  usageError(`cannot check ${name} for database addresses: its values exceed the limit of 4 MiB`);

function contentOf(path: string, name: string): string {
  try {
    const stats = statSync(path);
    // A Python virtual environment is often named `.env`.
    if (!stats.isFile()) return '';
    if (stats.size <= bytesMax) return readText(path);
  } catch {
    // The program runs as the same user, and cannot read it either.
    return '';
  }
  throw tooLarge(name);
}
