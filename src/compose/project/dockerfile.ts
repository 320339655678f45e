/**
 * Parses a Dockerfile for what is needed to run its image: command, environment, ports, volumes and
 * copied files. Base images are not available, so only the file's own stages contribute.
 */
import { posix } from 'node:path';
import { DspError, usageError } from '../../core/errors.ts';
import { present } from '../../core/data/present.ts';
import { stopSignalNamed } from '../../core/faults/stop-signal.ts';
import { isWithin } from '../../core/host/paths.ts';
import { interpolate } from './interpolate.ts';
import { shellWords } from '../../core/text/shell-words.ts';
import { ownValue, unique } from './values.ts';

/**
 * The settings of one build stage (from one `FROM` to the next), including those that it inherits
 * from an earlier stage.
 */
export interface DockerfileStage {
  /** The image that it starts from. */
  readonly base: string;
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** TCP ports. */
  readonly ports: readonly number[];
  readonly volumes: readonly string[];
  readonly workingFolder: string;
  readonly stopSignal?: string;
  readonly copies?: readonly Copy[];
  /** Whether `SHELL` has selected bash for commands in shell form. */
  readonly usesBash?: boolean;
}

/** One source of a `COPY` or `ADD`. */
export interface Copy {
  /** Undefined for the build context. */
  readonly from: DockerfileStage | undefined;
  /** An absolute path in `from`, which may have wildcards. */
  readonly pattern: string;
  readonly target: string;
  /** Whether `target` is a folder, in which a copied file keeps its name. */
  readonly intoFolder: boolean;
}

/** Returns the stage called `target`, by default the last. `args` are the build arguments. */
export function parseDockerfile(
  text: string,
  args: Readonly<Record<string, string>> = {},
  target?: string,
): DockerfileStage {
  // Each stage is stored under its name and under its index, since `--from` accepts both.
  const stages = new Map<string, DockerfileStage>();
  const declaredArgs = new Map<string, string>();
  let stage = emptyStage('');
  let stageName = '';
  let stageIndex = -1;
  // Whether the current stage has a `CMD` of its own.
  let hasCommand = false;
  // Variables come from `ENV` first, then from `ARG`.
  const get = (key: string) => ownValue(stage.environment, key) ?? declaredArgs.get(key);
  const expand = (word: string): string => orElse(word, () => interpolate(word, { get }));
  for (const [instruction, operands] of instructionsIn(text)) {
    const words = orElse(operands.split(/\s+/), () => shellWords(protectDollars(operands))).map(
      expand,
    );
    if (instruction === 'FROM') {
      const [base = '', , alias = ''] = words.filter((word) => !word.startsWith('--'));
      stage = stages.get(base.toLowerCase()) ?? emptyStage(base);
      stageName = alias.toLowerCase();
      hasCommand = false;
      stageIndex += 1;
    } else if (instruction === 'ARG') {
      for (const [key = '', fallback] of words.map((word) => word.split(/=(.*)/s))) {
        const value = ownValue(args, key) ?? fallback;
        if (value !== undefined) declaredArgs.set(key, value);
      }
    } else if (instruction === 'CMD') {
      stage = { ...stage, command: commandOf(operands, stage) };
      hasCommand = true;
    } else if (instruction === 'ENTRYPOINT') {
      // ENTRYPOINT discards an inherited CMD, but not one from the same stage.
      stage = {
        ...stage,
        entrypoint: commandOf(operands, stage),
        ...(hasCommand ? {} : { command: [] }),
      };
    } else if (instruction === 'COPY' || instruction === 'ADD') {
      const list = jsonList(operands.replace(/^(--\S+\s+)+/, ''))?.map(expand);
      stage = withCopies(stage, words, list, stages);
    } else stage = apply(stage, instruction, jsonList(operands)?.map(expand) ?? words);
    stages.set(stageName, stage).set(String(stageIndex), stage);
  }
  const chosen = target === undefined ? stage : stages.get(target.toLowerCase());
  if (chosen === undefined) throw usageError(`there is no stage ${target}`);
  return chosen;
}

const emptyStage = (base: string): DockerfileStage => ({
  base,
  environment: {},
  ports: [],
  volumes: [],
  workingFolder: '/',
});

/** Splits the file into instructions, after removing heredocs, comments and line continuations. */
const instructionsIn = (text: string): (readonly [string, string])[] =>
  text
    .replaceAll(/<<-?["']?([A-Za-z_]\w*)["']?.*\n[^]*?^\s*\1$/gm, '')
    .replaceAll(/^[ \t]*(#.*)?\n/gm, '')
    .replaceAll(/\\[ \t]*\n/g, '')
    .split('\n')
    .map((line) => /^\s*(\w+)\s+(.*)/.exec(line))
    .filter((match) => match !== null)
    .map(([, instruction = '', operands = '']) => [instruction.toUpperCase(), operands.trim()]);

/**
 * Returns the stage after an instruction that needs only its own words. Unknown instructions change
 * nothing.
 */
function apply(
  stage: DockerfileStage,
  instruction: string,
  words: readonly string[],
): DockerfileStage {
  const [first = '', ...others] = words;
  switch (instruction) {
    case 'ENV': {
      const pairs = first.includes('=')
        ? words.map((word) => word.split(/=(.*)/s))
        : [[first, others.join(' ')]];
      const added = Object.fromEntries(pairs.map(([key = '', value = '']) => [key, value]));
      return { ...stage, environment: { ...stage.environment, ...added } };
    }
    case 'EXPOSE': {
      const ports = words
        .map((word) => Number(/^(\d+)(\/tcp)?$/i.exec(word)?.[1]))
        .filter((port) => port > 0 && port < 65_536);
      return { ...stage, ports: unique([...stage.ports, ...ports]) };
    }
    case 'VOLUME':
      return {
        ...stage,
        volumes: [...stage.volumes, ...words.filter((word) => word.startsWith('/'))],
      };
    case 'STOPSIGNAL':
      return { ...stage, ...present({ stopSignal: stopSignalNamed(first) }) };
    case 'SHELL':
      return { ...stage, usesBash: posix.basename(first) === 'bash' };
    case 'WORKDIR':
      return { ...stage, workingFolder: posix.resolve(stage.workingFolder, words.join(' ')) };
    default:
      return stage;
  }
}

/** The most copies that a stage records. It is far more than the layers that an image can have. */
const copiesMax = 1000;

/**
 * Adds a `COPY` or `ADD`. `list` has the paths of the JSON form. Copies from other images are
 * skipped, because their files are not available.
 */
function withCopies(
  stage: DockerfileStage,
  words: readonly string[],
  list: readonly string[] | undefined,
  stages: ReadonlyMap<string, DockerfileStage>,
): DockerfileStage {
  const { copies = [], workingFolder } = stage;
  const name = words.find((word) => word.startsWith('--from='))?.slice('--from='.length);
  const from = name === undefined ? undefined : stages.get(name.toLowerCase());
  // `--from` must name an earlier stage of this file.
  const hasUnavailableSource = name !== undefined && (from === undefined || from === stage);
  if (hasUnavailableSource || copies.length > copiesMax) return stage;
  const paths = list ?? words.filter((word) => !word.startsWith('--'));
  const last = paths.at(-1) ?? '';
  const target = posix.resolve(workingFolder, last);
  // The target is a folder if it ends in `/`, `.` or `..`, or is the `WORKDIR` or one of its
  // parents.
  const intoFolder = /(^|\/)\.{0,2}$/.test(last) || isWithin(workingFolder, target);
  // With --parents, every file keeps its path relative to the root.
  const sources = words.includes('--parents') ? ['.'] : paths.slice(0, -1);
  const added = sources.map((path) => ({
    from,
    pattern: posix.resolve('/', path),
    target,
    intoFolder,
  }));
  return { ...stage, copies: [...copies, ...added] };
}

const commandOf = (operands: string, { usesBash }: DockerfileStage): readonly string[] =>
  jsonList(operands) ?? [usesBash ? '/bin/bash' : '/bin/sh', '-c', operands];

/** Parses operands in the JSON form, `["a", "b"]`. Undefined for the shell form. */
function jsonList(operands: string): readonly string[] | undefined {
  try {
    const list: unknown = JSON.parse(operands);
    return Array.isArray(list) && list.every((word) => typeof word === 'string') ? list : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Rewrites each literal dollar sign (after a backslash, or between single quotes) as `$$`, so that
 * `interpolate` does not expand it.
 */
const protectDollars = (operands: string): string =>
  operands.replaceAll(/\\.|"(?:\\.|[^\\"])*"|'[^']*'/g, (part) =>
    part.replaceAll(part.startsWith("'") ? '$' : String.raw`\$`, () => '$$'),
  );

/** Returns `fallback` if parsing fails. Docker accepts more than this parser, such as `${A%.*}`. */
function orElse<T>(fallback: T, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    if (thrown instanceof DspError) return fallback;
    throw thrown;
  }
}
