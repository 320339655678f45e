/** The bounds of a calm cluster and the faults of single connections, against a small service. */
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { plannedRuns, type CampaignSpec } from '../../src/campaign/campaign.ts';
import { noHostsFile } from '../../src/runtimes/process/hosts-file.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';

const full = { tags: 'full' };

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const config = join(import.meta.dirname, '../fixtures/calm/dsp.config.ts');
const run = (flags: string, env = {}) =>
  dsp(`test --config ${config} --out ${folder} --seed 1 --no-shrink ${flags}`, env);
const simulated = '--runtime sim --option sim.conditions=calm';

describe('without any fault', () => {
  test.each([
    ['slow', /client \d+'s order took 80\d ms or more; the bound is 600 ms/],
    ['fails', /\d+ of \d+ operations failed \(mostly: HTTP 503.*the bound is 1 %/],
    ['chatty', /the nodes sent each other at least \d+ messages in each of 3 seconds/],
    ['grows', /the system still held \d+ outbox rows/],
  ])('the bug "%s" breaks its bound', async (bug, sentence) => {
    const { stdout, stderr } = await run(`${simulated} --nemesis none --option bug=${bug}`);
    expect(stdout, stderr).toMatch(/^invalid \(liveness\)/);
    expect(stdout).toMatch(sentence);
  });

  test('the correct service keeps them all', async () => {
    expect((await run(`${simulated} --nemesis none`)).exitCode).toBe(0);
  });

  test('watches that fall behind a short history are not failures', async () => {
    const options = `batch-entries-max=8 snapshot-after-entries=20 request-linger-ms=5
      request-batch-max=2 watch-events-max=20 suspect-at-phi=8`.replaceAll(/^|\s+/g, ' --option ');
    const flags = `--workload watch --time-limit 10 --seed 106 ${simulated}${options}`;
    expect((await dsp(`test --out ${folder} --no-shrink ${flags}`)).stdout).toMatch(/^valid/);
  });

  test('replicas that only reads repair are found, although they converge', async () => {
    const flags = `${simulated} --system replicas --workload convergence --nodes 2 --nemesis none`;
    const { stdout, stderr } = await run(flags);
    expect(stdout, stderr).toMatch(
      /^invalid \(liveness\): 2 s after the last write, the first reads/,
    );
    expect(stdout).toContain('1 of');
    expect((await run(`${flags} --option fixed=1`)).exitCode).toBe(0);
  });

  test('a slow simulated network is not held against the bounds', async () => {
    const flags = `${simulated} --nemesis none --option sim.latency-ms=320 --recovery-bound-seconds 30`;
    expect((await run(flags)).stdout).toMatch(/^(valid|unknown)/);
  });

  test('a count that is not a number is a mistake, not a verdict', full, async () => {
    const { exitCode, stdout, stderr } = await run(`${simulated} --nemesis none`, {
      COUNT: 'many',
    });
    expect(exitCode).toBe(64);
    expect(stdout + stderr).toContain("calm.held['outbox rows'].count must return a number");
  });
});

describe.each([
  ['the simulator', simulated, true],
  ['real processes', '--runtime process', isAvailable('namespaces', noHostsFile())],
])('with %s', (_, runtime, isPossible) => {
  const vanish = `${runtime} --nemesis vanish --option vanish.target=api`;
  const stay = '--option vanish.connections=stay';

  test.runIf(isPossible)('a lock stays with a host that has vanished', async () => {
    const { stdout } = await run(`${vanish} ${stay} --option bug=half-open`);
    expect(stdout).toMatch(
      /^(invalid \(liveness\)|unknown \(undecided\): .*may not be the fault of the system)/,
    );
  });

  const variation = runtime === simulated ? {} : full;

  test.runIf(isPossible).each([
    ['a store that lets others take over', `${vanish} ${stay}`],
    ['a reset of the connection', `${vanish} --option bug=half-open`],
    ['a kill', `${runtime} --nemesis kill --option kill.target=api --option bug=half-open`],
  ])('%s frees it', variation, async (__, flags) => {
    const { exitCode, stdout } = await run(`${flags} --recovery-bound-seconds 20`);
    // A busy host may make a response slow, which is `unknown`.
    expect(runtime === simulated ? [0] : [0, 2], stdout).toContain(exitCode);
  });

  test.runIf(isPossible)('a late message is a fault that hits', variation, async () => {
    const flags = '--nemesis late-message --option late-message.target=clients';
    expect((await run(`${runtime} ${flags}`)).stdout).toMatch(/ [1-9] faults?\b/);
  });
});

test(
  'a campaign draws the workloads that the system lists, and has a cell without faults',
  full,
  async () => {
    const drawn = async (flags: string) => {
      const { stdout } = await dsp(`campaign --config ${config} --runtime sim --dry-run ${flags}`);
      const plans = Array.from(plannedRuns(JSON.parse(stdout) as CampaignSpec), ({ plan }) => plan);
      return { plans, workloads: new Set(plans.map(({ workload }) => workload)) };
    };
    const { plans, workloads } = await drawn('--nemesis all');
    expect(workloads).toEqual(new Set(['orders', 'refunds']));
    expect(plans.find(({ nemeses }) => nemeses.length === 0)?.options).toEqual({
      'sim.conditions': 'calm',
    });
    expect(plans.flatMap(({ nemeses }) => nemeses)).not.toContain('failpoint');
    expect((await drawn('--workload orders')).workloads).toEqual(new Set(['orders']));
  },
);
