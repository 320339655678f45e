import { existsSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { dsp, freshFolder, isolatedFolder } from '../support/dsp.ts';
import { untilViolation } from '../support/find-bug.ts';

const full = { tags: 'full' };

const docker = await dockerForTests();
const waiting = { timeout: 200_000, interval: 100 };

let out: string;
const latest = (...name: string[]) => join(out, 'latest', ...name);
const verdict = () => JSON.parse(readFileSync(latest('verdict.json'), 'utf8')) as VerdictFile;
const left = () => leftInDocker(docker!, out);
const run = (...args: string[]) => dsp(['test', '--runtime', 'docker', '--out', out, ...args]);

describe.runIf(docker !== undefined)('dsp test --runtime docker --nemesis partition', () => {
  beforeAll(async () => {
    out = freshFolder();
    const args = ['--nemesis', 'partition', '--time-limit', '6', '--seed', '7', '--keep'];
    const { exitCode, stderr, stdout } = await run(...args);
    expect([exitCode, stdout.split(':')[0]], stderr).toEqual([0, 'valid']);
  });
  afterAll(() => rmSync(out, { recursive: true, force: true }));

  test('leaves no container, network or volume', async () => {
    expect(await left()).toEqual([]);
  });

  test('writes what every run writes, and what the nodes say and keep', () => {
    const files = ['history.jsonl', 'verdict.json', 'report.html', 'toxiproxy.log', 'docker.log'];
    const nodeFiles = ['stdout.log', 'stderr.log', 'trace.jsonl', 'data.tar'];
    const all = [...files, ...nodeFiles.map((name) => `nodes/n1/${name}`)];
    expect(all.filter((name) => !existsSync(latest(name)))).toEqual([]);
    expect(statSync(latest('nodes', 'n1', 'data.tar')).size).toBeGreaterThan(1024);
  });

  test('says that the real Toxiproxy served, and how long the set-up took', () => {
    const { versions, durationSeconds, counts } = verdict();
    expect(versions.toxiproxy).toMatch(/^toxiproxy \S+ \(/);
    expect(durationSeconds.setUp).toBeGreaterThan(0);
    expect(counts.faultsInstalled).toBeGreaterThan(0);
  });

  test('judges the invariants of the patterns from traces', () => {
    const judged = verdict().checks.map(({ checker }) => checker);
    expect(judged).toContain('committed-entries-agree');
    expect(verdict().checks.every((check) => check.verdict.verdict === 'valid')).toBe(true);
  });
});

describe.runIf(docker !== undefined)('however a run in containers ends, nothing is left', () => {
  beforeEach(() => {
    const { folder, remove } = isolatedFolder();
    out = folder;
    return remove;
  });

  async function underLoad(...args: string[]) {
    const running = run('--time-limit', '120', ...args);
    const length = () =>
      existsSync(latest('history.jsonl')) ? statSync(latest('history.jsonl')).size : 0;
    await vi.waitUntil(() => length() > 50_000, waiting);
    return { running };
  }

  test.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('%s: heals, judges what there is, exits %i', full, async (signal, status) => {
    const { running } = await underLoad('--nemesis', 'partition,kill,pause,clock');
    running.kill(signal);
    const { exitCode, stderr } = await running;
    expect(exitCode, stderr).toBe(status);
    expect(await left()).toEqual([]);
    expect(verdict()).toMatchObject({ interrupted: true });
    expect(verdict().counts.ok).toBeGreaterThan(0);
    const logs = [latest('toxiproxy.log'), latest('nodes', 'n5', 'trace.jsonl')];
    expect(logs.filter((path) => statSync(path).size === 0)).toEqual([]);
  });

  test('SIGINT twice: stops at once', full, async () => {
    const { running } = await underLoad();
    running.kill('SIGINT');
    running.kill('SIGINT');
    expect((await running).exitCode).toBe(130);
    await vi.waitUntil(async () => (await left()).length === 0, waiting);
  });

  test('kill -9 of the controller: the reaper removes all, and the history can be judged', async () => {
    const { running } = await underLoad('--nemesis', 'pause,power-loss');
    running.kill('SIGKILL');
    await running;
    await vi.waitUntil(async () => (await left()).length === 0, waiting);
    const judged = await dsp(['check', latest(), '--json']);
    expect([0, 2]).toContain(judged.exitCode);
  });

  test('of two runs at once, the correct system is valid and a planted bug is found', async () => {
    const powerLoss = '--nemesis power-loss --option power-loss.target=all --fault-seconds 1';
    const [correct, buggy] = await Promise.all(
      [
        '--nemesis clock,power-loss,slow-disk,disk-damage,disk-error --seed 3 --time-limit 10',
        `--bug write-ahead-log/ack-before-fsync ${powerLoss} --seed 2 ${untilViolation}`,
      ].map((flags) => run('--nodes', '3', ...flags.split(' '))),
    );
    expect(correct!.stdout, correct!.stderr).toMatch(/^valid/);
    expect(buggy!.stdout, buggy!.stderr).toMatch(/^invalid \(safety\)/);
    expect([correct!.exitCode, buggy!.exitCode]).toEqual([0, 1]);
    expect(await left()).toEqual([]);
  });
});
