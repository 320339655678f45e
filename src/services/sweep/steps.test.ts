import { describe, expect, test } from 'vitest';
import { resolveWithFile, type TypedFlags } from '../../config/resolve.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { topologyOf } from '../../core/model/topology.ts';
import type { LeaseUse } from '../../core/seams/activity.ts';
import type { Unavailable } from '../../core/seams/runtime.ts';
import { planSchema } from '../../store/plan-schema.ts';
import { definitionsWith } from '../../run/plan/definitions.ts';
import { makePlan, resolvePlan } from '../../run/plan/plan.ts';
import { replayCommand } from '../../run/plan/replay.ts';
import type { UsedLink } from './leaks/leaks.ts';
import { stepsOf } from './steps.ts';

// Containers can be planned on any host, and the processes of roles only on Linux.
const config = (more: string): string => `
  const role = (client, rest) => ({ image: 'shop', ports: { client }, ...rest });
  const shop = { clients: 'api', roles: {
    api: role(3000, { count: 2 }),
    db: role(5432),
    copy: role(5432),
    mail: role(2525, { faults: 'links' }),
    auth: role(4000, { faults: false }),
    migrate: { image: 'shop', job: true },
  } };
  export default {
    systems: { shop }, system: 'shop', runtime: 'docker', nemesis: ['sweep'], seed: '1', ${more}
    workloads: { buy: { system: shop, actions: { buy() {} } } }, workload: 'buy',
  };`;

const used = [
  { from: 'clients', to: 'api', protocol: 'http', requests: 9, writes: 9 },
  { from: 'clients', to: 'db', protocol: 'postgresql', requests: 1, writes: 0 },
  { from: 'api', to: 'db', protocol: 'postgresql', requests: 50, writes: 10, durable: 2 },
  { from: 'api', to: 'mail', requests: 9, writes: 9 },
  { from: 'api', to: 'auth', protocol: 'http', requests: 9, writes: 0 },
] as const;

async function planned(
  flags: TypedFlags = {},
  more = '',
  unavailable: Unavailable = {},
  links: readonly UsedLink[] = used,
) {
  const folder = projectFolder({ 'dsp.config.mts': config(more) });
  const loaded = await resolveWithFile({ flags, environment: {}, path: undefined, folder });
  const definitions = definitionsWith(loaded.file);
  const plan = makePlan(settingsFromConfig(loaded.config, loaded.given), definitions);
  const resolved = resolvePlan(planSchema.parse(plan), definitions);
  const { steps, notTried } = stepsOf(plan, resolved, topologyOf(plan), links, unavailable);
  return { plan, sweep: resolved.sweep, steps, notTried, ids: steps.map(({ step }) => step.id) };
}

test('restarts the service first, and aims at one link at a time', async () => {
  const { ids, steps } = await planned();
  expect(ids.slice(0, 4).join(' ')).toBe(
    'restart:api kill:api lost-reply:api:db lost-reply:api:mail',
  );
  expect(steps[2]!.value).toMatchObject({ senders: ['api-1', 'api-2'], order: ['db'] });
  expect(ids.join()).not.toMatch(/auth|migrate|clients:db/);
});

test('leaves out a fault that the daemon cannot inject, and says why', async () => {
  expect((await planned()).ids.join()).toContain('pause:');
  const { ids, notTried } = await planned({}, '', { 'nodes.pause': 'no freezer' });
  expect(ids.join()).not.toContain('pause:');
  expect(notTried).toContainEqual(expect.objectContaining({ why: 'no freezer' }));
});

test('lets an action of many statements reach its commit', async () => {
  const { ids, steps } = await planned();
  const valueOf = (id: string) => steps[ids.indexOf(id)]!.value;
  expect(valueOf('lost-reply:api:db')).toMatchObject({ share: 0.01, durableShare: 0.5 });
  expect(valueOf('error-reply:api:db')).toMatchObject({ share: 0.1 });
});

test('gives a reason or flags for each step that it leaves out', async () => {
  const { notTried } = await planned();
  expect(
    Object.fromEntries(notTried.map(({ id, why, flags }) => [id, flags ?? why])),
  ).toMatchObject({
    'kill:mail': "mail has faults: 'links'",
    'slow:api:auth': 'auth has faults: false',
    'error-reply:api:mail': 'dsp cannot read this link',
    duplicate: 'the workload declares no action idempotent',
    'failover:db': '--nemesis failover --option failover.target=db',
  });
});

test('leaves out the steps and faults that sweep.skip names', async () => {
  const { ids } = await planned({ option: ['sweep.skip=pause,kill:db,kill:copy'] });
  expect(ids.filter((id) => /^(kill|pause):/.test(id))).toEqual(['kill:api']);
});

test('runs a named step even if its link was idle', async () => {
  expect((await planned({ option: ['sweep.only=slow:db:api'] })).ids).toEqual(['slow:db:api']);
});

test('delays a standby, and gives its stream no other step', async () => {
  const stream = { from: 'copy', to: 'db', requests: 1, writes: 1 };
  const idsWith = async (replicates: boolean) =>
    (await planned({}, '', {}, [...used, { ...stream, replicates }])).ids;
  expect((await idsWith(true)).filter((id) => /^lag|copy:db/.test(id))).toEqual(['lag:copy']);
  expect((await idsWith(false)).join()).toMatch(/^(?!.*lag:).*slow:copy:db/);
});

describe('the step for a lease', () => {
  const id = 'lease:api:db';
  async function leaseStep(leases: readonly LeaseUse[], flags: TypedFlags = {}) {
    const { steps, notTried } = await planned(flags, '', {}, [{ ...used[2], leases }]);
    return steps.find(({ step }) => step.id === id) ?? notTried.find((step) => step.id === id);
  }
  const lease = (ms: number, isShared = true) => ({ ms, isShared });

  test('outlasts the longest lease within the limit, and needs a lease', async () => {
    expect(await leaseStep([lease(500), lease(4000), lease(60_000)])).toMatchObject({
      seconds: 5.5,
    });
    expect(await leaseStep([])).toBeUndefined();
  });

  test('runs only by name if the lease is long, or is never asked for again', async () => {
    expect(await leaseStep([lease(60_000)])).toMatchObject({
      why: expect.stringContaining('lasts 60 s'),
      flags: `--nemesis sweep --option sweep.only=${id}`,
    });
    expect(await leaseStep([lease(500, false)])).toHaveProperty('why');
    const byName = { option: [`sweep.only=${id}`] };
    expect(await leaseStep([lease(60_000)], byName)).toMatchObject({ seconds: 61.5 });
  });
});

test('keeps a setting that equals its default, and derives the others', async () => {
  const { plan, sweep } = await planned({ rate: ['100'] });
  expect(sweep).toEqual({ rateOpsPerSec: 100, keepsGoing: false, depth: 'reduced', scenarios: [] });
  expect(replayCommand(plan)).toMatch(/sweep --runtime docker --rate 100 --seed 1$/);
});

test('a custom nemesis named sweep wins', async () => {
  const { plan, sweep } = await planned(
    {},
    'nemeses: { sweep: { start() {}, stop() {}, verify() {} } },',
  );
  expect([plan.nemeses, plan.sweep, sweep]).toEqual([['sweep'], undefined, undefined]);
});

test.each([
  [{ option: ['sweep.only=kill:bd'] }, '"kill:bd" is not a step'],
  [{ option: ['sweep.only=kill:auth'] }, 'cannot run: auth has faults: false'],
  [{ option: ['sweep.keep-going=yes'] }, 'yes is not known'],
  [{ option: ['kill.target=db'] }, 'not an option of this run'],
  [{ nemesis: ['sweep,kill'] }, 'cannot be combined with kill'],
  [{ option: ['sweep.skip=kil'] }, '"kil" is neither a step nor a fault'],
])('rejects %j', async (flags, message) => {
  await expect(planned(flags)).rejects.toThrow(message);
});

test('the shards of a service have each step once', async () => {
  const whole = await planned();
  const parts = await Promise.all(
    ['1/2', '2/2'].map((shard) => planned({ option: [`sweep.shard=${shard}`] })),
  );
  expect(parts.flatMap(({ ids }) => ids).toSorted()).toEqual(whole.ids.toSorted());
  for (const { ids } of parts) expect(ids.length).toBeGreaterThan(whole.ids.length / 3);
});

test('rejects a shard in the configuration, which every printed command would inherit', async () => {
  await expect(planned({}, "option: { 'sweep.shard': '1/2' },")).rejects.toThrow('set in a file');
});
