/** What the scoreboard's pairs cannot show of promises, of a power loss and of the gate. */
import { appendFileSync, cpSync, globSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { builtPackage } from '../support/built.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';
import { hasNetworks } from '../support/networks.ts';

const programs = 'bench/verdicts/programs';
let out: string;
beforeEach(() => {
  const { folder, remove } = isolatedFolder();
  out = folder;
  return remove;
});

const run = (command: string, env: Record<string, string> = {}, root = programs) =>
  dsp(`${command} --config ${root}/promises/dsp.config.ts --seed 1 --out ${out}/results`, env);

const ended = (exitCode: number, text: RegExp) => ({
  exitCode,
  stdout: expect.stringMatching(text),
});

describe.runIf(hasNetworks)('a system with promises', { timeout: 240_000 }, () => {
  test.for(['', 'key-leaders'])(
    'keepalive shows a backup that its primary has no power (%s)',
    async (TRAIT) => {
      const command =
        'sweep --system backup --nodes 2 --only power-loss:leader --recovery-bound-seconds 8';
      expect(await run(command, { TRAIT })).toMatchObject(ended(0, /failover.* held in 1 step/));
      expect(await run(command, { TRAIT, BUG: 'no-keepalive' })).toMatchObject(
        ended(1, /failover.* broken/),
      );
    },
  );

  test('a store without syncs keeps the promise of a kill, and an untested one is unknown', async () => {
    const command = 'sweep --depth first --skip clock,storm,crash-point';
    expect(await run(command, { BUG: 'no-sync', PROMISE: 'kill' })).toMatchObject(
      ended(0, /'kill' +held/),
    );
    expect(await run(`${command},power-loss`, { PROMISE: 'power-loss' })).toMatchObject(
      ended(2, /no step has tested the promise durability/),
    );
  });

  test('a crash earns durability only at the role that holds the data', async () => {
    const sweep = (step: string) =>
      dsp(
        `sweep --only ${step} --config ${programs}/two-roles/dsp.config.ts --out ${out}/results`,
        {
          DURABILITY: 'kill',
        },
      );
    expect(await sweep('kill:cache:all')).toMatchObject(ended(0, /'kill' +not tested/));
    expect(await sweep('kill:store:all')).toMatchObject(ended(0, /'kill' +held/));
  });

  test('a further workload runs on its own cluster, and dsp check agrees', async () => {
    const command =
      'sweep --depth first --skip clock,storm,crash-point,power-loss,slow-link,flaky-link,lost-reply';
    const held = ended(0, /delivery: 'at-least-once' +held/);
    expect(await run(command, { PROMISE: 'at-least-once' })).toMatchObject({
      ...held,
      stderr: expect.stringContaining('with the workload queue'),
    });
    expect(await dsp(`check ${out}/results/latest`)).toMatchObject({ exitCode: 0 });
  });

  test('a node that crashes after every start passes once its violations are accepted', async () => {
    const command = 'test --nemesis none --time-limit 4 --recovery-bound-seconds 5';
    expect(await run(command, { TRAIT: 'crashes' })).toMatchObject({ exitCode: 1 });
    await dsp(`known ${out}/results/latest --file ${out}/known.txt`);
    expect(await run(`${command} --known ${out}/known.txt`, { TRAIT: 'crashes' })).toMatchObject(
      ended(0, /gate passed/),
    );
  });

  test('shards of different builds are not merged', async () => {
    for (const name of ['promises', 'shared'])
      cpSync(join(programs, name), join(out, name), { recursive: true });
    mkdirSync(join(out, 'node_modules'));
    symlinkSync(builtPackage, join(out, 'node_modules/dsp-harness'));
    const outsideCi = { GITHUB_SHA: '', CI_COMMIT_SHA: '' };
    await run('sweep --only kill:all,pause:all --shard 1/2', outsideCi, out);
    appendFileSync(join(out, 'promises/store.ts'), '// changed\n');
    await run('sweep --only kill:all,pause:all --shard 2/2', outsideCi, out);
    expect(await dsp(`merge ${out}/results --out ${out}/merged`)).toMatchObject({
      exitCode: 64,
      stderr: expect.stringContaining('different builds: store.ts'),
    });
  });

  test('kill -9 leaves the logs, and no secret', async () => {
    const logs = (): string =>
      globSync(`${out}/**/nodes/*/*.log`)
        .map((file) => readFileSync(file, 'utf8'))
        .join('');
    const running = run('test --system secretive --nemesis none', { DEPLOY_TOKEN: 'CANARY7x8Pq' });
    await expect.poll(logs, { timeout: 60_000 }).toContain('starting with [secret');
    running.kill('SIGKILL');
    await running;
    await expect.poll(logs, { timeout: 20_000 }).not.toContain('CANARY');
    expect(logs()).toContain('starting with [secret');
  });
});
