/** unresolved-name and new-address on correct servers. The scoreboard has the broken ones. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasContainerNetworks as hasNetworksAsRoot } from '../support/networks.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

type Variables = Readonly<Record<string, string>>;

const run = (flags: string, variables?: Variables): ReturnType<typeof dsp> =>
  dsp(
    `test --config test/fixtures/names/dsp.config.ts --seed 1 --rate 30 --json --out ${out} ${flags}`,
    variables,
  );

/** Returns the results of both steps. */
async function sweep(
  flags: string,
  status: number,
  variables?: Variables,
): Promise<NonNullable<VerdictFile['sweep']>> {
  const steps = 'sweep.only=kill:follower,unresolved-name:minority,new-address:follower';
  const { exitCode, stdout, stderr } = await run(
    `--nemesis sweep --option ${steps} ${flags}`,
    variables,
  );
  expect(exitCode, stderr).toBe(status);
  expect(stdout).not.toContain('blocked');
  return (JSON.parse(stdout) as VerdictFile).sweep!.slice(2, 4);
}

describe.skipIf(!hasNetworksAsRoot)('faults of names and addresses', { timeout: 180_000 }, () => {
  test('a moved node sends and receives at its new address, by TCP and UDP', async () => {
    const steps = await sweep('--network own', 0);
    expect(steps).toMatchObject([{ outcome: 'passed' }, { outcome: 'passed' }]);
    const [, address] = /moved from \S+ to (\S+),/.exec(steps[1]!.observed!)!;
    const logs = globSync(`${out}/**/nodes/*/stdout.log`).map((log) => readFileSync(log, 'utf8'));
    for (const protocol of ['tcp', 'udp']) {
      expect(logs.join('')).toContain(`${protocol} ${address} to`);
      expect(logs.join('')).toMatch(new RegExp(`${protocol} \\S+ to ${address}`));
    }
  });

  test('a node that has saved its address gets it back, and the step does not count', async () => {
    expect((await sweep('--network own', 2, { PINS: '1' }))[1]).toMatchObject({
      outcome: 'hit-nothing',
      why: expect.stringContaining('has saved its first address'),
    });
  });

  test('nodes that use no names get neither step', async () => {
    expect(await sweep('--network own', 2, { BY_ADDRESS: '1' })).toMatchObject([
      { outcome: 'not-tried', why: 'no node looked up the name of a peer' },
      { outcome: 'not-tried', why: 'n1 is configured with ipAddresses' },
    ]);
  });

  test('in a shared network, a sweep lists them, and a run that names one is refused', async () => {
    const why = 'each node needs a separate network (--network own)';
    expect((await sweep('--network host', 2))[0]).toMatchObject({ outcome: 'not-tried', why });
    const { exitCode, stderr } = await run('--network host --nemesis new-address');
    expect(exitCode).toBe(69);
    expect(stderr).toContain(why);
  });

  test('they can be repeated beside other faults', async () => {
    const pace = '--time-limit 15 --calm-seconds 1-2 --fault-seconds 1-2';
    const { exitCode, stderr } = await run(
      `--nemesis new-address,unresolved-name,partition ${pace}`,
    );
    expect(exitCode, stderr).toBe(0);
  });
});
