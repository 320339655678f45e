/** `dsp try` on a working configuration, and on one with each of the usual errors. */
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { dsp, isolatedFolder, nothingLeft, runningWith } from '../support/dsp.ts';

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

const config = '--config test/fixtures/tryout/dsp.config.mjs';
const shortWaits = '--ready-timeout-ms 6000 --recovery-bound-seconds 6';

const tryWith = (mistake: string, flags = shortWaits) =>
  dsp(`try ${config} ${flags}`, { MISTAKE: mistake, OUTSIDE: join(folder, 'outside') });

const stagesIn = (stdout: string): string => stdout.match(/^[✓!✗-] \w+/gm)!.join(', ');

const nodeLogs = (): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('stderr.log'),
  );

test('a working configuration gets each stage and the next command, but no verdict', async () => {
  const { exitCode, stdout } = await tryWith('none', '--nodes 3');
  expect(stagesIn(stdout), stdout).toMatch(
    /^✓ start, ✓ calls, ✓ cut, ✓ restart, ✓ data, . faults$/,
  );
  expect(stdout).toContain(`npx dsp sweep ${config} --nodes 3`);
  expect(stdout).not.toMatch(/valid|passed/);
  expect(exitCode).toBe(0);
  expect(nodeLogs()).toEqual([]);
});

test.each([
  ['no-logs', 'process', /add `logs: 'zookeeper'` to the system/],
  ['silent-logs', 'process', /! events +none seen.*log level.*no data for the pattern/s],
  [
    'few-events',
    'sim',
    /4 leader-elected.*enough for one-leader.*no data: one-vote.*vote-granted/s,
  ],
])('with %s in the %s runtime, it says which events are missing', async (name, runtime, text) => {
  const { exitCode, stdout, stderr } = await tryWith(name, `--runtime ${runtime}`);
  expect(stdout + stderr).toMatch(text);
  expect(exitCode).toBe(0);
});

test.each([
  ['a single node', `${config} --nodes 1`],
  ['a simulated store', `${config} --runtime sim`],
  ['a service', '--config test/fixtures/warnings/dsp.config.ts --runtime process'],
])('%s is cut off and restarted', async (_name, flags) => {
  const { exitCode, stdout, stderr } = await dsp(`try ${flags}`);
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stagesIn(stdout)).toContain('✓ calls, ✓ cut, ✓ restart');
  // None of them has a replica of a database.
  expect(stdout).not.toContain('replica-lag');
});

test('a store in memory gets only a warning', async () => {
  const { exitCode, stdout } = await tryWith('in-memory');
  expect(stagesIn(stdout), stdout).toContain('! data');
  expect(exitCode).toBe(0);
});

test.each([
  ['port', /✗ start .*8081.*n\d \| listening at port 8080.*`ports.client`/s],
  ['unknown-flag', /✗ start .*exited.*n\d \| .*Unknown option '--colour'.*`command`/s],
  ['status', /✗ start .*"n1:8080", which is not a node.*`status`/s],
  ['two-leaders', /✗ start .*n1 names n1, n2 names n2/],
  ['throws', /✗ calls +put at .*"status 500" \(\S*dsp.config.mjs:\d+\).*`put` in `connect`/s],
  ['hangs', /✗ calls +put at .*timed out after 2000 ms/],
  [
    'not-ready',
    /put at .*timed out after.*\d+ × n2 \| no free volume, retry \d+.*`ready`.*`setUp`/s,
  ],
  ['string', /✗ calls +get returned the string "\d+" after put wrote the number/],
  ['missing-throws', /✗ calls +get of a key that was never written threw/],
  ['missing-zero', /✗ calls +get of a key that was never written returned 0/],
  ['missing-undefined', /✗ calls .*get must return .* returned undefined/],
  ['other-call', /✗ calls +next-id at .*"status 500"/],
  ['always-swaps', /✗ calls +compare-and-set .* returned true/],
  ['not-joined', /✗ calls +the nodes do not seem to form a cluster.*`ports.peers`/s],
  ['bootstrap', /✗ restart .*n1 \| error: cannot bootstrap.*flag that bootstraps/s],
  ['bad-event', /✗ events .*vote-granted lacks the field generation/],
  ['data-outside', /✗ data +a value survived.*`dataFolder`/s],
])('names the error %s', async (mistake, expected) => {
  const { exitCode, stdout } = await tryWith(mistake);
  expect(stdout).toMatch(expected);
  expect(stdout).toMatch(/next +npx dsp try /);
  expect(exitCode).toBe(69);
});

test.each(['port', 'hangs'])('Ctrl-C leaves nothing, with the error %s', async (mistake) => {
  const running = tryWith(mistake, '--ready-timeout-ms 600000');
  const firstStage = once(running.stdout, 'data');
  const record = await runningWith(folder, 2);
  if (mistake === 'hangs') await firstStage;
  running.kill('SIGINT');
  const { exitCode, stdout } = await running;
  expect(stdout).not.toContain('✗');
  expect(exitCode).toBe(130);
  await nothingLeft(record);
  expect(nodeLogs()).toEqual([]);
});

test('without a configuration, the demo is not tried instead', async () => {
  const { exitCode, stderr } = await dsp('try');
  expect(stderr).toContain('dsp init writes one');
  expect(exitCode).toBe(64);
});
