import { describe, expect, test } from 'vitest';
import { systems } from '../../../nodes/systems.ts';
import { withServer } from '../../../test/support/sole-role.ts';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import type { Role } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import { builtIn, type Definitions } from './definitions.ts';
import { checkPlan, makePlan } from './plan.ts';

const plan = (config: object) =>
  makePlan(settingsFromConfig(configSchema.parse({ seed: '1', ...config })), all);

/** A system that is not built in. */
const own = (name: string): System => ({
  ...systems['replicated-log'],
  name,
  bugs: [],
  patterns: [],
});
const server = ({
  peers = [],
  ...rest
}: Partial<Role> & { peers?: readonly number[] }): Partial<Role> => ({
  ports: { client: 1, peers },
  ...rest,
});
const ownSystems = {
  'my-kv': { ...own('my-kv'), offers: ['get'] },
  'my-store': own('my-store'),
  'my-loner': withServer(own('my-loner'), server({ command: () => ['true'] })),
  'my-image': withServer(own('my-image'), server({ image: 'my/image:1', peers: [2] })),
};
const all: Definitions = { ...builtIn, systems: { ...systems, ...ownSystems } };

describe('a plan', () => {
  test('is made of settings that go together', () => {
    expect(plan({ nemesis: ['partition', 'kill'], bug: ['quorum/half-is-enough'] })).toMatchObject({
      format: 'dsp-plan',
      version: 1,
      system: 'replicated-log',
      nemeses: ['partition', 'kill'],
      bugs: ['quorum/half-is-enough'],
      concurrency: 10,
      seed: '1',
    });
  });

  test('runs with older rules, and not with newer ones', () => {
    expect(() => checkPlan({ ...plan({}), rules: 1 }, all)).not.toThrow();
    expect(() => checkPlan({ ...plan({}), rules: 99 }, all)).toThrow(
      'the plan has procedure version 99',
    );
  });

  test('is the same for the same settings', () => {
    expect(plan({ nemesis: ['pause'] })).toEqual(plan({ nemesis: ['pause'] }));
  });

  test('names what judges its system, which need not be known to who judges it', () => {
    expect(plan({}).invariants).toEqual(
      expect.arrayContaining(['one-leader-per-generation', 'committed-entries-agree']),
    );
    expect(plan({ system: 'my-store' })).toMatchObject({ system: 'my-store', invariants: [] });
  });

  test('names the image of any system', () => {
    expect(plan({ image: { 'my-kv': 'my-kv:2' } }).images).toEqual({ 'my-kv': 'my-kv:2' });
  });

  test('aims first faults at the leader, unless the system has none', () => {
    expect(plan({ nemesis: ['kill'] }).leaderFirst).toBe(true);
    expect(plan({ nemesis: ['kill'], system: 'quorum-store' }).leaderFirst).toBe(false);
  });

  test('of no faults is one too', () => {
    expect(plan({ nemesis: ['none'] }).nemeses).toEqual([]);
  });
});

describe('what cannot be is refused in one sentence, with what could', () => {
  test.each([
    [
      { system: 'replicated-lgo' },
      '--system: replicated-lgo is not known',
      /did you mean replicated-log\?/,
    ],
    [{ system: 'my-k' }, '--system: my-k is not known', /did you mean my-kv\?/],
    [{ system: 'my-kv' }, '--workload: register needs put, which my-kv does not offer', /./],
    [
      { system: 'my-store', bug: ['quorum/half-is-enough'] },
      '--bug: quorum/half-is-enough can be planted in replicated-log, not in my-store',
      /--system replicated-log/,
    ],
    [
      { system: 'my-store', bug: ['quorum/half'] },
      '--bug: my-store has no planted bugs',
      /leave --bug out/,
    ],
    [{ image: { 'my-vk': 'x' } }, '--image: my-vk is not an image', /did you mean my-kv\?/],
    [
      { image: { toxyproxy: 'x' } },
      '--image: toxyproxy is not an image of this dsp',
      /did you mean toxiproxy\?/,
    ],
    [
      { system: 'my-loner', nodes: 3 },
      '--nodes is 3; my-loner names no port at which its nodes reach each other',
      /or --nodes 1$/,
    ],
    [{ workload: 'registre' }, '--workload: registre is not known', /did you mean register\?/],
    [{ nemesis: ['partitoin'] }, '--nemesis: partitoin is not known', /did you mean partition\?/],
    [
      { system: 'etcd', nemesis: ['upgrade'] },
      '--nemesis: upgrade needs a second version, and etcd has none',
      /--nemesis partition/,
    ],
    [
      { system: 'quorum-store', nemesis: ['succession'] },
      '--nemesis: succession targets leaders, and quorum-store has none',
      /^--nemesis partition$/,
    ],
    [
      { nemesis: ['membership'] },
      '--nemesis: membership needs leave-cluster, which replicated-log does not offer',
      /^--nemesis partition$/,
    ],
    [
      { runtime: 'sim', nemesis: ['clock'], option: { 'clock.mode': 'drfit' } },
      'option clock.mode: drfit is not known',
      /did you mean drift\?/,
    ],
    [
      { runtime: 'sim', nemesis: ['slow-disk'], option: { 'slow-disk.target': 'leadre' } },
      'option slow-disk.target: leadre is not known',
      /did you mean leader\?/,
    ],
    [
      { runtime: 'sim', option: { 'sim.sync-ms': 'slow' } },
      '--option sim.sync-ms is "slow", not a number from 0 to 60000',
      /./,
    ],
    [{ runtime: 'kubernetes' }, '--runtime: kubernetes is not known', /process/],
    [
      { bug: ['quorum/half'] },
      '--bug: quorum/half is not known',
      /did you mean quorum\/half-is-enough\?/,
    ],
    [
      { nemesis: ['partition'], option: { 'partition.shpae': 'one' } },
      /partition\.shpae is not an option/,
      /partition\.shape/,
    ],
    [
      { option: { 'partition.shape': 'one' } },
      /partition\.shape is not an option of this run/,
      /./,
    ],
    [
      { nemesis: ['partition'], option: { 'partition.shape': 'hlaves' } },
      /hlaves is not known/,
      /halves/,
    ],
    [
      { system: 'etcd', option: { 'serializable-reads': 'treu' } },
      '--option serializable-reads is "treu", neither true nor false',
      /did you mean true\?/,
    ],
    [
      { workload: 'watch', option: { deletes: 'treu' } },
      '--option deletes is "treu", neither true nor false',
      /did you mean true\?/,
    ],
    [
      { option: { 'heartbeat-ms': 'fast' } },
      '--option heartbeat-ms is "fast", not a whole number',
      /valid: 75/,
    ],
    [{ faultSeconds: [5, 2] }, /^faultSeconds is 5 to 2/, /2 to 5/],
  ])('%j', (config, message, hint) => {
    expect(() => plan(config)).toThrow(message);
    expect(() => plan(config)).toThrow(
      expect.objectContaining({ code: 'usage', hint: expect.stringMatching(hint) as string }),
    );
  });
});

test('a nemesis is accepted by the runtime that can do all that it needs', () => {
  const nemesis = ['partition', 'kill', 'pause', 'power-loss', 'clock', 'slow-disk'];
  expect(plan({ runtime: 'sim', nemesis }).nemeses).toEqual(nemesis);
});

test('a server without ports of peers runs where it has no peers', () => {
  const refusal = /names no port at which its nodes reach each other/;
  expect(() => plan({ system: 'my-loner', nodes: 2 })).toThrow(refusal);
  expect(() => plan({ system: 'my-loner', nodes: 1 })).not.toThrow(refusal);
});

test('a server that is an image alone is refused by the runtime that has none', () => {
  const refusal = '--runtime process: my-image has an image and no command';
  expect(() => plan({ system: 'my-image', runtime: 'process' })).toThrow(refusal);
  expect(() => plan({ system: 'my-image', runtime: 'docker' })).not.toThrow();
});

test('an option of another nemesis is a mistake on the command line, and none in a file', () => {
  const option = { 'kill.target': 'one' };
  const given = (settings: readonly string[]) => () =>
    makePlan(settingsFromConfig(configSchema.parse({ seed: '1', option }), { settings }), all);
  expect(given([])).toThrow('--option: kill.target is not an option of this run');
  expect(given(['option'])().options).toEqual(option);
  const besideOthers = { settings: ['option'], options: ['partition.shape'] };
  expect(() =>
    makePlan(settingsFromConfig(configSchema.parse({ seed: '1', option }), besideOthers), all),
  ).toThrow('--option: kill.target is not an option of this run');
});

test('a hint names an option once, even if several workloads have it', () => {
  const option = { 'stale-ms-max': '5', storage: 'disk' };
  const given = { settings: ['option'], options: ['stale-ms-max'] };
  const hint = expect.stringMatching(
    /^(?!.*, stale-ms-max.*, stale-ms-max).*, stale-ms-max/,
  ) as string;
  expect(() =>
    makePlan(settingsFromConfig(configSchema.parse({ seed: '1', option }), given), all),
  ).toThrow(expect.objectContaining({ hint }));
});
