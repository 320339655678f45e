import { describe, expect, test } from 'vitest';
import { patternNames } from '../../nodes/patterns/registry.ts';
import { configSchema } from '../config/schema.ts';
import { builtIn } from '../run/plan/definitions.ts';
import { commands, loadCommands } from './commands/index.ts';
import { withAddedPattern, withSelection } from './select-pattern.ts';

/** The resulting configuration if the file names another system and other faults. */
const selected = (flags: object, config: object = {}) => {
  const file = { system: 'my-store', workload: 'set', nemesis: ['pause'], ...config };
  const { system, workload, nemesis } = withSelection(
    { config: configSchema.parse(file), given: { settings: Object.keys(file) } },
    { ...flags },
    builtIn,
  );
  return { system, workload, nemesis };
};

describe('--pattern', () => {
  test('selects a demo with its workload and faults', () => {
    expect(selected({ pattern: 'quorum' })).toEqual({
      system: 'replicated-log',
      workload: 'register',
      nemesis: ['partition', 'kill'],
    });
  });

  test('is overruled by flags, one by one', () => {
    expect(selected({ pattern: 'quorum', nemesis: ['pause'] })).toEqual({
      system: 'replicated-log',
      workload: 'register',
      nemesis: ['pause'],
    });
    expect(selected({ pattern: 'quorum', workload: ['set'] })).toMatchObject({ workload: 'set' });
  });

  test('can have options in a campaign with all nemeses', () => {
    const all = { nemesis: ['all'] };
    expect(selected({ pattern: 'version-vector', ...all }, all)).toEqual({
      system: 'quorum-store',
      workload: 'siblings',
      nemesis: ['all'],
    });
  });

  test('changes nothing where it is not given', () => {
    expect(selected({})).toEqual({ system: 'my-store', workload: 'set', nemesis: ['pause'] });
  });

  test.each(['process', 'docker', 'sim'])('selects its faults under --runtime %s', (runtime) => {
    const { nemesis } = selected({ pattern: 'write-ahead-log' }, { runtime });
    expect(nemesis).toEqual(['kill', 'power-loss']);
  });

  test('is refused with a system that does not use the pattern', () => {
    const flags = { pattern: 'quorum', system: ['gossip'] };
    expect(() => selected(flags, { system: 'gossip' })).toThrowError(
      expect.objectContaining({
        code: 'usage',
        message: '--pattern quorum: the system gossip does not use it',
        hint: '--system replicated-log',
      }),
    );
  });

  test.each(['test', 'campaign', 'selftest'])('of dsp %s is completed by a shell', async (id) => {
    await loadCommands([id]);
    const { flags } = commands[id]!;
    expect(flags['pattern']).toMatchObject({ options: patternNames });
  });
});

test.each([
  ['a configured server', { system: 'etcd' }, {}, 'quorum'],
  ["a campaign's servers", {}, { system: ['etcd', 'maelstrom'] }, 'quorum'],
  ['no configuration', {}, {}, undefined],
  ['a demo by flag', { system: 'etcd' }, { system: ['replicated-log'] }, undefined],
  ['a planted bug', { system: 'etcd', bug: ['quorum/half-is-enough'] }, {}, undefined],
])('--pattern is added only to servers: %s', (_title, config, flags, added) => {
  const resolved = { config: configSchema.parse(config), file: undefined, given: { settings: [] } };
  const selection = withAddedPattern(resolved, { ...flags, pattern: 'quorum' }, builtIn);
  expect(selection.resolved.given.pattern).toBe(added);
  expect('pattern' in selection.flags).toBe(added === undefined);
});

describe('a system with a default workload', () => {
  const workloadOf = (flags: Record<string, unknown>, config: object): string =>
    withSelection({ config: configSchema.parse(config), given: { settings: [] } }, flags, builtIn)
      .workload;

  test('is run with that one unless another is named', () => {
    expect(workloadOf({}, { system: 'gossip' })).toBe('set');
    expect(workloadOf({}, { system: 'replicated-log' })).toBe('register');
    const detection = { workload: 'detection' };
    expect(workloadOf(detection, { system: 'gossip', ...detection })).toBe('detection');
  });
});

describe('a planted bug', () => {
  const bug = 'high-water-mark/commit-older-generation';
  /** Without a configuration file. */
  const chosen = (flags: object, config: object = {}) => {
    const parsed = configSchema.parse({ bug: [bug], ...config });
    const { system, workload, nemesis, option } = withSelection(
      { config: parsed, given: { settings: [] } },
      { bug: [bug], ...flags },
      builtIn,
    );
    return { system, workload, nemesis, option };
  };

  test('selects the workload, the fault and the options that show it', () => {
    expect(chosen({})).toEqual({
      system: 'replicated-log',
      workload: 'register',
      nemesis: ['succession'],
      option: { 'batch-entries-max': '1', 'requests-in-flight-max': '1' },
    });
  });

  test('selects two faults where it takes both to show it', () => {
    const bug = 'hybrid-clock/reset-on-restart';
    expect(chosen({ bug: [bug] }, { bug: [bug] }).nemesis).toEqual(['clock', 'kill']);
  });

  test('does not override flags', () => {
    const option = { 'batch-entries-max': '8', 'requests-in-flight-max': '2' };
    const options = Object.entries(option).map((pair) => pair.join('='));
    const config = { nemesis: ['none'], workload: 'set', option };
    const flags = { nemesis: ['none'], workload: ['set'], option: options };
    expect(chosen(flags, config)).toEqual({ system: 'replicated-log', ...config });
  });

  test('overrules the workload of a configuration file only together with its pattern', () => {
    const file = { bug: [bug], system: 'replicated-log' };
    expect(selected({}, file)).toMatchObject({ workload: 'set', nemesis: ['pause'] });
    expect(selected({ pattern: 'high-water-mark' }, file)).toMatchObject({
      workload: 'register',
      nemesis: ['succession'],
    });
  });

  test('that is not known selects nothing', () => {
    expect(chosen({}, { bug: ['quorum/half'] })).toMatchObject({ nemesis: [], option: {} });
  });
});
