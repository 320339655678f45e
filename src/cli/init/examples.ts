/**
 * Reads the `findings.json` of the bundled examples. Each entry describes a failure that the
 * example demonstrates, with an unsafe setting that shows it and a safe one that does not.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import { dataError, messageOf } from '../../core/errors.ts';

const setting = z.strictObject({
  setting: z.string().min(1),
  arguments: z.string().refine((text) => !text.includes('--time-limit'), {
    message: 'write the time limit into seconds',
  }),
});

const exampleFinding = z.strictObject({
  server: z.string().min(1),
  /** Programs that must be on PATH; `a|b` is either of the two. */
  needs: z.array(z.string().min(1)).min(1),
  /** What goes wrong, in a few words. */
  finding: z.string().min(1),
  /** Where the server's behaviour is described; absent for a bug planted in the example's code. */
  source: z.url().optional(),
  unsafe: setting,
  safe: setting,
  /** The time limit of both runs. */
  seconds: z.int().positive(),
  /** True if every run finds it in about 30 s, with servers that Debian packages. */
  fast: z.boolean().optional(),
  /** What `npm run examples -- --write` measured. */
  measured: z.strictObject({ version: z.string(), seconds: z.int().positive() }).optional(),
});

export type ExampleSetting = z.infer<typeof setting>;

export type ExampleFinding = z.infer<typeof exampleFinding>;

/** Reads a folder's `findings.json`. Returns an empty list if there is none. */
export function readExample(folder: URL): readonly ExampleFinding[] {
  const file = new URL('findings.json', folder);
  if (!existsSync(file)) return [];
  try {
    return parseExample(readFileSync(file, 'utf8'));
  } catch (cause) {
    throw dataError(`${file.pathname}: ${messageOf(cause)}`, undefined, cause);
  }
}

export function parseExample(text: string): readonly ExampleFinding[] {
  const { data, error } = z.array(exampleFinding).min(1).safeParse(JSON.parse(text));
  if (error === undefined) return data;
  throw new Error(z.prettifyError(error));
}

/** All examples in the folder that have findings, by name. */
export const readExamples = (examples: URL): ReadonlyMap<string, readonly ExampleFinding[]> =>
  new Map(
    readdirSync(examples)
      .toSorted()
      .map((name) => [name, readExample(new URL(`${name}/`, examples))] as const)
      .filter(([, findings]) => findings.length > 0),
  );

/** The command that runs an example with a setting. It omits the default time limit. */
export const exampleCommand = ({ arguments: settings }: ExampleSetting, seconds: number): string =>
  ['npx dsp test', settings, seconds === 30 ? '' : `--time-limit ${seconds}`]
    .filter(Boolean)
    .join(' ');
