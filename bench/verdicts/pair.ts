/** A pair is a broken program and its correct twin, described by `pairs/NAME/pair.json`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { z } from 'zod';
import { messageOf } from '../../src/core/errors.ts';

export const repository = resolve(import.meta.dirname, '../..');

export const sides = ['broken', 'twin'] as const;
export type Side = (typeof sides)[number];

/** The command as a user runs it, the same with `--depth first`, or only its deciding step. */
export type Form = 'whole' | 'first' | 'deciding';

const pattern = z.string().transform((source) => new RegExp(source, 'i'));
const dspCommand = z.string().regex(/^(\w+=\S* )*dsp /);

const pairFile = z.strictObject({
  /** What the broken program does wrong. */
  bug: z.string(),
  groups: z.array(z.string()).default([]),
  /** The folder in which dsp runs, from the repository's root. Defaults to the pair's own. */
  program: z.string().optional(),
  /** Other folders that the program reads, besides `programs/shared`. */
  uses: z.array(z.string()).default([]),
  /** A folder whose npm dependencies are installed from `test/fixtures/locks`. */
  packages: z.string().optional(),
  /** A shell command that runs once, in a copy of the program's folder. */
  build: z.string().optional(),
  /** Programs that must be installed. `a|b` accepts either. */
  needs: z.array(z.string()).default([]),
  /**
   * Commands that make an input of `command`, such as a `--known` file, before each run of either
   * side. In all of them, `{inputs}` stands for an empty folder that belongs to this run.
   */
  prepare: z.array(dspCommand).default([]),
  /** It must not hint at the bug. Like the next four, it may begin with `NAME=value` words. */
  command: dspCommand,
  /** Added to the command to run only its deciding step. */
  deciding: z.string().default(''),
  /** Replaces `deciding` for a twin that never makes the call at which the bug shows. */
  twinDeciding: z.string().optional(),
  /** Added to the command to select each side. */
  broken: z.string().default(''),
  twin: z.string().default(''),
  expected: z.strictObject({
    /** `kind` and `finding` select the violation that shows the bug. */
    kind: z.enum(['safety', 'liveness']).optional(),
    /** Matched against the violation's type, title and summary. */
    finding: pattern.optional(),
    /** Matched against what dsp prints. */
    text: pattern.optional(),
    /** The steps of a sweep that the violation may name, as globs. */
    steps: z.array(z.string()).min(1).optional(),
    /** For a twin whose client or tests are at fault: it may exit 2 or 64 with this hint. */
    twinHint: pattern.optional(),
    /** What dsp must print about the twin, such as a warning or an assumption. */
    twinText: pattern.optional(),
    /** For a bug that dsp can only suspect: only the broken side prints this, and may exit 2. */
    warning: pattern.optional(),
    /** For a cluster that cannot be tested: dsp stops before the load, and prints this. */
    refusal: pattern.optional(),
  }),
  /** Why dsp does not find the bug reliably. The miss is shown, but does not fail the board. */
  knownMiss: z.string().optional(),
});

export interface Pair extends z.output<typeof pairFile> {
  readonly name: string;
  /** From the repository's root. */
  readonly folder: string;
  readonly program: string;
}

export interface Invocation {
  readonly env: Readonly<Record<string, string>>;
  /** The words after `dsp`. */
  readonly args: readonly string[];
}

const pairsFolder = join(import.meta.dirname, 'pairs');

export const readPairs = (): Pair[] =>
  readdirSync(pairsFolder)
    .toSorted()
    .map((name) => parsePair(name, readFileSync(join(pairsFolder, name, 'pair.json'), 'utf8')));

export function parsePair(name: string, json: string): Pair {
  const folder = relative(repository, join(pairsFolder, name));
  try {
    const file = pairFile.parse(JSON.parse(json));
    if (file.broken === file.twin) throw new Error('broken and twin select the same program');
    return { ...file, name, folder, program: file.program ?? folder };
  } catch (cause) {
    const why = cause instanceof z.ZodError ? z.prettifyError(cause) : messageOf(cause);
    throw new Error(`${folder}/pair.json: ${why}`, { cause });
  }
}

/** Where the configuration chooses the sweep, only the deciding step shows it. */
export const isSweepPair = ({ command, deciding }: Pair): boolean =>
  /(dsp|--nemesis) sweep\b/.test(command) || deciding.includes('sweep.only=');

export function invocationOf(pair: Pair, side: Side, form: Form): Invocation {
  const deciding = side === 'twin' ? (pair.twinDeciding ?? pair.deciding) : pair.deciding;
  const first = pair.command.includes('--depth first') ? '' : '--depth first';
  const flags: Record<Form, string> = { whole: '', first, deciding };
  return parseCommand(pair.command, pair[side], flags[form]);
}

/** No shell is involved: words are separated by spaces, and cannot be quoted. */
export function parseCommand(...parts: readonly string[]): Invocation {
  const env: Record<string, string> = {};
  let command: string[] = [];
  for (const part of parts) {
    const words = part.split(' ').filter((word) => word !== '');
    while (/^\w+=/.test(words[0] ?? '')) {
      const [name, ...value] = words.shift()!.split('=');
      env[name!] = value.join('=');
    }
    command = withFlags(command, words);
  }
  return { env, args: command.slice(1) };
}

/** The words after `--` are a test command, so dsp's flags go before them. */
export const withFlags = (args: readonly string[], flags: readonly string[]): string[] =>
  args.toSpliced(args.includes('--') ? args.indexOf('--') : args.length, 0, ...flags);
