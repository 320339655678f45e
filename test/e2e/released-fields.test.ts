/**
 * Users' scripts read the JSON files of runs, so every field that a released version wrote must
 * still be written. Each group of recorded runs is compared with equivalent runs of today.
 */
import { cpSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { hasDatabases } from '../support/database-project.ts';
import { jsonFieldsIn, releasedFieldsOf } from '../support/json-fields.ts';
import { hasNetworks } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full', timeout: 900_000 };
const simulated = 'test --runtime sim --no-shrink';
const shortFaults = '--fault-seconds 0.5-1 --calm-seconds 0.2-0.5';

let project: OwnProject;
beforeEach(async () => {
  project = await ownProject(['pg', 'ioredis']);
  return () => project[Symbol.dispose]();
});

/** Copies a fixture into the project, over the files of an earlier one. */
const useFixture = (name: string): void =>
  cpSync(join('test/fixtures', name), project.folder, { recursive: true });

async function run(command: string): Promise<void> {
  const { exitCode, stdout, stderr } = await project.dsp(...command.split(' '));
  expect(exitCode, `${command}\n${stdout}\n${stderr}`).toBeLessThanOrEqual(1);
}

/** The fields of the group that no run or campaign of the project has. */
function missingFields(group: string): string[] {
  const folders = globSync(join(project.folder, 'results/*/2*'));
  const written = jsonFieldsIn(folders);
  return releasedFieldsOf(group).filter((field) => !written.has(field));
}

test('runs and campaigns of the demo systems keep their fields', full, async () => {
  const partition = `${simulated} --nemesis partition`;
  const halfIsEnough = `${partition} --nodes 4 --bug quorum/half-is-enough`;
  await run(`${halfIsEnough} --rate 20 --time-limit 10 --seed 1`);
  await run(`${partition} --bug quorum/half-is-enough --rate 60 --time-limit 8 --seed 1`);
  const staleReads = '--nemesis partition --bug leader-and-followers/stale-leader-reads';
  await run(`test --runtime sim --shrink ${staleReads} --time-limit 5 --seed 1`);
  await run('test --nemesis none --nodes 3 --time-limit 1 --seed 1');
  await run(
    `${simulated} --nemesis power-loss,partition,clock,slow-link --nodes 3 --rate 30 --time-limit 20 ${shortFaults} --seed 1`,
  );
  await run(`${simulated} --nemesis kill,pause --workload set --rate 30 --time-limit 4 --seed 12`);
  await run(
    `${simulated} --nemesis kill,partition --system partitioned-store --rate 30 --time-limit 5 ${shortFaults} --seed 21`,
  );
  for (const system of ['paxos', 'quorum-store', 'gossip --workload set'])
    await run(`${partition} --system ${system} --rate 20 --time-limit 3 --seed 21`);
  await run('campaign --runtime sim --nemesis kill --time-limit 3 --seeds 2 --seed 1 --keep all');
  useFixture('maelstrom');
  const broadcast = '-w broadcast --bin node.mjs --node-count 2 --time-limit 20 --seed 1';
  await run(`maelstrom ${simulated} ${broadcast} --nemesis slow-link -- broadcast forgetful`);
  expect(missingFields('demo')).toEqual([]);
});

test('simulated services keep their fields, and calls.json every end of a call', async () => {
  useFixture('call-ends');
  await run(`${simulated} --config dsp.config.ts --option sim.conditions=calm --seed 1`);
  useFixture('actions');
  await run(
    `${simulated} --option mode=twice --nemesis lost-reply,pause --rate 30 --time-limit 3 ${shortFaults} --seed 1`,
  );
  useFixture('assertions');
  await run(`${simulated} --nemesis failpoint --seed 1`);
  expect(missingFields('services')).toEqual([]);
});

test.runIf(hasNetworks)('real services keep their fields', full, async () => {
  useFixture('actions');
  await run(`test --nemesis lost-reply --time-limit 4 ${shortFaults} --seed 1`);
  // Whether a restart breaks a request depends on timing, which only the simulator repeats.
  await run(`${simulated} --nemesis restart --time-limit 5 ${shortFaults} --seed 1`);
  expect(missingFields('processes')).toEqual([]);
});

test.runIf(hasDatabases())(
  'a sweep of a service with a database keeps its fields',
  full,
  async () => {
    useFixture('retried-insert');
    await run(
      `${simulated} --nemesis sweep --option sweep.only=lost-reply:api:db --concurrency 3 --rate 20 --seed 1`,
    );
    expect(missingFields('databases')).toEqual([]);
  },
);

test.runIf(hasDatabases() && hasNetworks)('an exploration keeps its fields', full, async () => {
  useFixture('box-office');
  project.write('case.json', JSON.stringify({ variant: 'broken', routes: ['like', 'deposit'] }));
  await run('explore --only like+like,deposit --seed 1');
  expect(missingFields('explorations')).toEqual([]);
});

test('a sweep of a cluster keeps its fields', full, async () => {
  const steps = '--option sweep.only=kill:follower,partition:leader-alone';
  const sweep = `${simulated} --nemesis sweep ${steps} --nodes 3 --rate 30 --seed 1`;
  await run(sweep);
  await run(`${sweep} --bug leader-and-followers/stale-leader-reads --keep-going`);
  expect(missingFields('clusters')).toEqual([]);
});
