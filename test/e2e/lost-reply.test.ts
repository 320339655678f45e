/** A service that retries without an idempotency key, under lost replies in every network. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import { lostRepliesIn } from '../../src/core/faults/lost-replies.ts';
import { makeReport } from '../../src/report/make-report.ts';
import { readRun } from '../../src/report/read-run.ts';
import { publicImages } from '../../src/runtimes/docker/images.ts';
import { noHostsFile } from '../../src/runtimes/process/hosts-file.ts';
import { dockerForTests, imagesForTests } from '../support/docker.ts';
import { isolatedFolder, launcher } from '../support/dsp.ts';
import { untilViolation } from '../support/find-bug.ts';
import { isAvailable } from '../support/needs.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const config = join(import.meta.dirname, '../fixtures/lost-reply/dsp.config.ts');

async function run(flags: string, prefix: readonly string[] = ['env']) {
  const args = ['test', '--config', config, '--out', folder, '--seed', '1', '--no-shrink'];
  const { exitCode, stdout, stderr } = await execa(
    prefix[0]!,
    [...prefix.slice(1), process.execPath, launcher, ...args, ...flags.split(' ')],
    { reject: false, stdin: 'ignore', env: { CI: 'true', NO_COLOR: '1' } },
  );
  expect(stdout, stderr).toMatch(/^(valid|invalid|unknown)/);
  const history = readFileSync(join(folder, 'latest/history.jsonl'), 'utf8');
  const entries = history.trimEnd().split('\n');
  const lost = lostRepliesIn(entries.map((line) => JSON.parse(line) as Entry));
  return { exitCode, stdout, lost };
}

const booking = { from: 'api', to: 'ledger', request: expect.stringMatching(/^POST \//) as string };

describe('in the simulator', () => {
  const simulated = '--runtime sim --time-limit 15 --rate 40';

  test.each(['reset', 'close', 'hang'])('a retry after a %s is found', async (mode) => {
    const flags = `${simulated} --nemesis lost-reply --option lost-reply.mode=${mode}`;
    const { stdout, lost } = await run(flags);
    expect(stdout).toMatch(/^invalid \(safety\): .* too high/);
    expect(lost).toContainEqual(expect.objectContaining({ ...booking, mode }));
    expect(lost).toContainEqual(expect.objectContaining({ from: 'clients', to: 'api' }));
    const { faults } = makeReport(await readRun(join(folder, 'latest')));
    expect(faults[0]).toMatchObject({ family: 'lost-reply', outcome: 'installed' });
  });

  test('a seed loses the same replies each time', async () => {
    const flags = '--runtime sim --time-limit 4 --rate 40 --nemesis lost-reply';
    const { lost } = await run(flags);
    expect(lost).not.toEqual([]);
    expect((await run(flags)).lost).toEqual(lost);
  });

  test('a retry with a key is valid, also among other faults of links', async () => {
    const nemeses = 'lost-reply,partition,pause,slow-link,flaky-link';
    const { exitCode, stdout, lost } = await run(
      `${simulated} --nemesis ${nemeses} --calm-seconds 1,4 --fault-seconds 0.5,1.5 --option fixed=1`,
    );
    expect(exitCode, stdout).toBe(0);
    expect(lost).toContainEqual(expect.objectContaining(booking));
    const { faults } = makeReport(await readRun(join(folder, 'latest')));
    expect(faults[0]!.family).toBe('lost-reply');
  });

  test('clients that hang for longer than the service may stall are no stall', async () => {
    const { exitCode, stdout } = await run(
      `${simulated} --nemesis lost-reply --fault-seconds 8,9 --option lost-reply.mode=hang --option fixed=1`,
    );
    expect(exitCode, stdout).toBe(0);
  });
});

const docker = await dockerForTests();
const image = ['env', `SERVICE_IMAGE=${imagesForTests['base'] ?? publicImages.base}`];
const hasHostsFile = isAvailable('namespaces', noHostsFile());

describe.each([
  ['networks of their own', hasNetworks, '--toxiproxy auto', undefined],
  ['networks without root', hasNetworks && hasUserNamespaces(), '--toxiproxy embedded', asUser],
  ["the host's network", hasHostsFile, '--network host', undefined],
  ['a network of Docker', docker !== undefined, '--runtime docker --network host', image],
])('in %s', (_, isPossible, flags, prefix) => {
  const tags = flags === '--toxiproxy auto' ? [] : ['full'];

  test.runIf(isPossible)(
    'the retry is found, and the history has the lost reply',
    { tags },
    async () => {
      const faults = '--nemesis lost-reply --calm-seconds 0.1,0.2 --option lost-reply.mode=reset';
      const { stdout, lost } = await run(
        `${flags} ${faults} --option lost-reply.target=peers ${untilViolation}`,
        prefix,
      );
      expect(stdout).toMatch(/^invalid \(safety\): .* too high/);
      expect(lost).toContainEqual(expect.objectContaining({ ...booking, mode: 'reset' }));
      expect(lost.filter(({ from }) => from !== 'api')).toEqual([]);
    },
  );
});
