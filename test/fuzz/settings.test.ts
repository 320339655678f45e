/**
 * Flags, variables and configuration files with anything in them: a plan, or one sentence about
 * what is wrong.
 */
import * as fc from 'fast-check';
import { afterAll, beforeAll, test, vi } from 'vitest';
import { loadOclif } from '../../src/cli/oclif.ts';
import { commands } from '../../src/cli/commands/index.ts';
import { flagName, variableName } from '../../src/config/fields.ts';
import { resolveWithFile } from '../../src/config/resolve.ts';
import { configKeys } from '../../src/config/schema.ts';
import { settingsFromConfig } from '../../src/config/settings.ts';
import { defineWorkload } from '../../src/config/definitions/define-workload.ts';
import { shortest } from '../../src/config/definitions/definition.fixture.ts';
import { builtIn, definitionsWith } from '../../src/run/plan/definitions.ts';
import { makePlan } from '../../src/run/plan/plan.ts';
import { planText } from '../../src/store/plan-text.ts';
import { fuzz, told } from './fuzzing.ts';

const circular: Record<string, unknown> = {};
circular['itself'] = circular;

/** What a program can put where a setting belongs. */
const anything = fc.oneof(
  fc.constantFrom<unknown>(5n, [5n], { a: 5n }, Symbol('x'), () => 5, circular, [circular]),
  fc.constantFrom<unknown>(new Date(Number.NaN), new Map(), Object.create(null), /x/, undefined),
  fc.constantFrom<unknown>('2n', 'max', 'partition', ['kill', 'pause'], 5, [1, 2], true, 'sim'),
  fc.anything({ withBigInt: true, withMap: true, withNullPrototype: true }),
);

/** What somebody can type. */
const typed = fc.oneof(
  fc.constantFrom(
    '',
    '5',
    '-1',
    '1e9',
    'max',
    '2n',
    '0x10',
    'kill,pause',
    'a=b',
    '=',
    '1-2',
    '2-1',
  ),
  fc.constantFrom(
    '\u001b[2J',
    'a\n::error::x',
    '__proto__',
    '../..',
    '-',
    '--',
    'sim',
    'partition',
  ),
  fc.string({ unit: 'binary' }),
);

const key = fc.constantFrom(...configKeys);
const sources = { flags: {}, environment: {}, path: undefined, folder: '/nowhere' };

test('values of a configuration file', async () => {
  const isTold = (values: Readonly<Record<string, unknown>>) =>
    told(async () => {
      const layer = { nameAtSource: (name: string) => `dsp.config.ts: ${name}`, values };
      const { config } = await resolveWithFile({ ...sources, overrides: [layer] });
      return planText(makePlan(settingsFromConfig(config), builtIn));
    });
  const values = fc.dictionary(key, anything, { minKeys: 1, maxKeys: 3 });
  await fuzz(500, [values], isTold);
});

const workload = defineWorkload({
  operation: () => ({ f: 'read', value: null }),
  finalRead: 'read',
  perform: async () => null,
  checks: [{ checker: 'stats' }],
});

test('definitions of a configuration file', async () => {
  const isTold = (kind: 'systems' | 'workloads', field: string, value: unknown) =>
    told(() => {
      const whole = kind === 'systems' ? shortest : workload;
      const changed = field === '' ? value : { ...whole, [field]: value };
      const file = { name: 'dsp.config.ts', path: '/dsp.config.ts', values: {} };
      const defined = { systems: {}, workloads: {}, [kind]: { mine: changed } };
      const definitions = definitionsWith({ ...file, ...defined });
      return Object.values(definitions[kind]).map(({ description }) => description);
    });
  const field = fc.constantFrom('', 'x', ...Object.keys(shortest), ...Object.keys(workload));
  const kind = fc.constantFrom('systems', 'workloads');
  await fuzz(500, [kind, field, anything], isTold);
});

test('variables', async () => {
  const isTold = (texts: Readonly<Record<string, string>>) =>
    told(async () => {
      const { config } = await resolveWithFile({ ...sources, environment: texts });
      return planText(makePlan(settingsFromConfig(config), builtIn));
    });
  const texts = fc.dictionary(key.map(variableName), typed, { minKeys: 1, maxKeys: 3 });
  await fuzz(500, [texts], isTold);
});

/** Those that start nothing, as they are asked for here. */
const asked = {
  test: ['--dry-run'],
  campaign: ['--dry-run'],
  list: [],
  show: ['--out', '/nowhere'],
  replay: ['--out', '/nowhere'],
  shrink: ['--out', '/nowhere'],
  report: ['--out', '/nowhere'],
};

const write = vi.spyOn(process.stdout, 'write');
beforeAll(() => void write.mockReturnValue(true));
afterAll(() => write.mockRestore());

test('flags', async () => {
  const config = await loadOclif();
  const isTold = (name: keyof typeof asked, words: readonly string[]) =>
    told(() => commands[name]!.run([...asked[name], ...words], config));
  const flag = fc.oneof(
    key.map(flagName),
    fc.constantFrom('seeds', 'shard', 'workers', 'keep', 'times', 'trials', 'pattern', 'config'),
  );
  const word = fc.oneof(
    typed,
    flag.map((name) => `--${name}`),
    fc.tuple(flag, typed).map(([name, value]) => `--${name}=${value}`),
  );
  const name = fc.constantFrom(...(Object.keys(asked) as (keyof typeof asked)[]));
  const words = fc.array(word, { maxLength: 4 });
  await fuzz(300, [name, words], isTold);
});
