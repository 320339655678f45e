/**
 * Parses settings from text, on the command line and in the environment, into the values that a
 * `dsp.config.ts` would have. Only the schema decides whether a value is valid.
 */
import { usageError } from '../core/errors.ts';
import type { ConfigKey } from './schema.ts';

type TextKind = 'text' | 'number' | 'list' | 'pairs' | 'range' | 'switch';

export interface Field {
  readonly kind: TextKind;
  /** Completes "… must be". */
  readonly expects: string;
  /** A valid value, for hints. */
  readonly example: string;
}

export const fields: Readonly<Record<ConfigKey, Field>> = {
  system: { kind: 'text', expects: 'the name of a system', example: 'replicated-log' },
  workload: { kind: 'text', expects: 'the name of a workload', example: 'register' },
  nemesis: { kind: 'list', expects: 'a list of fault families', example: 'partition,kill' },
  runtime: { kind: 'text', expects: 'process, docker or sim', example: 'process' },
  nodes: { kind: 'number', expects: 'a whole number', example: '5' },
  concurrency: {
    kind: 'number',
    expects: 'a whole number, or a multiple of the nodes such as 2n',
    example: '2n',
  },
  rate: { kind: 'number', expects: 'a number of operations a second, or max', example: '100' },
  timeLimit: { kind: 'number', expects: 'a number of seconds', example: '30' },
  seed: {
    kind: 'text',
    expects: 'a whole number, or a string of 1 to 100 characters',
    example: '42',
  },
  bug: { kind: 'list', expects: 'a list of planted bugs', example: 'quorum/half-is-enough' },
  toxiproxy: { kind: 'text', expects: 'auto, embedded or a path', example: 'auto' },
  network: { kind: 'text', expects: 'auto, own or host', example: 'host' },
  image: { kind: 'pairs', expects: 'NAME=IMAGE', example: 'base=node:26-slim' },
  option: { kind: 'pairs', expects: 'KEY=VALUE', example: 'keys=5' },
  repeat: { kind: 'number', expects: 'a whole number', example: '10' },
  untilFail: { kind: 'switch', expects: 'true or false', example: 'true' },
  stopOnViolation: { kind: 'switch', expects: 'true or false', example: 'true' },
  shrink: { kind: 'switch', expects: 'true or false', example: 'false' },
  keep: { kind: 'switch', expects: 'true or false', example: 'true' },
  out: { kind: 'text', expects: 'a folder', example: 'results' },
  faultSeconds: { kind: 'range', expects: 'two numbers of seconds', example: '2-5' },
  calmSeconds: { kind: 'range', expects: 'two numbers of seconds', example: '1-3' },
  operationTimeoutMs: { kind: 'number', expects: 'a number of milliseconds', example: '2000' },
  readyTimeoutMs: { kind: 'number', expects: 'a number of milliseconds', example: '15000' },
  statusTimeoutMs: { kind: 'number', expects: 'a number of milliseconds', example: '2000' },
  recoveryBoundSeconds: { kind: 'number', expects: 'a number of seconds', example: '20' },
  quietSeconds: { kind: 'number', expects: 'a number of seconds', example: '2' },
  checkBudgetSeconds: { kind: 'number', expects: 'a number of seconds', example: '60' },
  checkMemoryMegabytes: { kind: 'number', expects: 'a number of megabytes', example: '4096' },
};

/** `timeLimit` → `time-limit`. */
export const flagName = (key: string): string =>
  key.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** `timeLimit` → `DSP_TIME_LIMIT`. */
export const variableName = (key: string): string =>
  `DSP_${flagName(key).replaceAll('-', '_').toUpperCase()}`;

/** The parsed value. Invalid text is returned unchanged, so that the schema reports it. */
export function fromText(key: ConfigKey, values: readonly string[], source: string): unknown {
  const text = values[0] ?? '';
  switch (fields[key].kind) {
    case 'text':
      return text;
    case 'number':
      return numberFrom(text);
    case 'list':
      return parseList(values);
    case 'pairs':
      return parsePairs(key, values, source);
    case 'range':
      return parseRange(text);
    case 'switch':
      return switches.get(text.toLowerCase()) ?? text;
  }
}

const switches = new Map([
  ['true', true],
  ['1', true],
  ['false', false],
  ['0', false],
]);

const parseList = (values: readonly string[]): string[] =>
  values
    .flatMap((text) => text.split(','))
    .map((item) => item.trim())
    .filter((item) => item !== '');

const numberFrom = (text: string): number | string =>
  /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : text;

/** `2-5`, or `3` for exactly three. */
function parseRange(text: string): unknown {
  const bounds = text.split(/[-,]/).map(numberFrom);
  return bounds.length === 1 ? [bounds[0], bounds[0]] : bounds;
}

/**
 * Values may contain commas, so each pair is a separate string. A name without a value means
 * `name=true`.
 */
function parsePairs(
  key: ConfigKey,
  values: readonly string[],
  source: string,
): Record<string, string> {
  const found: Record<string, string> = {};
  for (const text of values) {
    const equals = text.indexOf('=');
    const [name, value] =
      equals < 0 ? [text, 'true'] : [text.slice(0, equals), text.slice(equals + 1)];
    if (name === '' || (equals < 0 && key === 'image'))
      throw usageError(`${source} is ${JSON.stringify(text)}, which is not ${fields[key].expects}`);
    found[name] = value;
  }
  return found;
}
