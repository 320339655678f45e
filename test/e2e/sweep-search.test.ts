/** `dsp sweep --budget-seconds`, on a store whose bug needs a setting that is not the default. */
import { globSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { readVerdict } from '../../src/store/read-run.ts';
import { isolatedFolder, launcher } from '../support/dsp.ts';
import { hasRedis, startRedis } from '../support/queue.ts';

const project = 'bench/verdicts/pairs/needs-a-setting';
const broken = '--option bug=skips-last-record';
/** Only kills remain, so that the first round and each run are short. */
const brief =
  '--seed 1 --depth first --quiet-seconds 0.2 --option sweep.storm-seconds=2 --skip power-loss,crash-point,clock,pause,restart,slow-link,flaky-link,lost-reply,slow-disk,disk-full,partition,kill-again';
const timeout = 400_000;

let out: string;
beforeEach(() => {
  const { folder, remove } = isolatedFolder();
  out = folder;
  return remove;
});

const latest = (): string => realpathSync(join(out, 'latest'));

async function run(command: string, status: number): Promise<string> {
  const { exitCode, stdout, stderr } = await execa(
    process.execPath,
    [launcher, ...command.split(' '), '--out', out],
    { cwd: project, env: { NO_COLOR: '1' }, reject: false },
  );
  expect(exitCode, stderr + stdout).toBe(status);
  return `${stderr}\n${stdout}`;
}

test('it finds what the steps miss, and its command fails again', { timeout }, async () => {
  await run(`sweep ${brief} ${broken}`, 0);
  const output = await run(`sweep ${brief} ${broken} --budget-seconds 200 --jobs 2`, 1);
  const searched = latest();
  const [finding] = readVerdict(searched).search!.findings;
  expect(finding!.needs).toContain('segment-records=4');
  expect(finding!.rate!.failures).toBeGreaterThan(0);
  for (const file of ['summary.md', 'report.html'])
    expect(readFileSync(join(searched, file), 'utf8')).toContain('segment-records=4');
  expect(output).toMatch(/measured +it .*segment-records=4.*fails \d of \d/);
  await run(`check ${searched}`, 1);
  const command = finding!.command!.replace('npx dsp ', '').replaceAll("'", '');
  await run(`${command} --repeat 5 --until-fail`, 1);
  await run(`replay ${searched} --times 3`, 1);
});

test('a correct store passes, and its nights add up', { timeout }, async () => {
  const output = await run(`sweep ${brief} --budget-seconds 90`, 0);
  const { search, clusters } = readVerdict(latest());
  expect(output).toContain('the search starts afresh');
  expect(search).toMatchObject({ nights: 1, findings: [] });
  expect(search!.problems.filter((text) => text.includes('lacks the engine'))).toHaveLength(1);
  expect(search!.problems.at(-1)).toContain('cannot verify that the servers applied');
  // No passed run is kept.
  expect(clusters).toHaveLength(1);
  expect(readdirSync(join(latest(), '..'))).toHaveLength(1);

  await run(`sweep ${brief} --budget-seconds 60`, 0);
  const { nights, pairs } = readVerdict(latest()).search!;
  expect(nights).toBe(2);
  expect(pairs.ever).toBeGreaterThanOrEqual(Math.max(search!.pairs.tonight, pairs.tonight));
});

test('a known finding passes the gate, and shards merge their searches', { timeout }, async () => {
  const known = join(out, 'known.txt');
  const kinds = ['lost write', 'stale read', 'unclassified'];
  const lines = kinds.flatMap((title) =>
    ['[after any]', '[at a node that has just started]'].map(
      (cause) => `invalid linearizable not-linearizable ${title} ${cause}\n`,
    ),
  );
  writeFileSync(known, lines.join(''));
  const flags = `${brief} ${broken} --known ${known} --budget-seconds 80`;
  const shards = ['1/2', '2/2'].map((shard) => run(`sweep ${flags} --shard ${shard}`, 0));
  await Promise.all(shards);
  await run(`merge ${out}`, 1);
  const { search } = readVerdict(latest());
  expect(search).toMatchObject({ shards: 2 });
  expect(search!.findings[0]!.needs).toContain('segment-records=4');
});

test('a budget that ends in the first round says what that needs', { timeout }, async () => {
  const output = await run('sweep --seed 1 --budget-seconds 25', 2);
  expect(output).toMatch(/unknown.*--budget-seconds 25 is too short for the first round, which/);
});

test('an interrupted search says so, and leaves no lock of a worker', { timeout }, async () => {
  const command = `sweep ${brief} --budget-seconds 300 --out ${out}`.split(' ');
  const temporary = isolatedFolder();
  onTestFinished(temporary.remove);
  const options = { cwd: project, env: { TMPDIR: temporary.folder }, reject: false };
  const dsp = execa(process.execPath, [launcher, ...command], options);
  for await (const line of dsp.iterable({ from: 'stderr' }))
    if (line.includes('lacks the engine')) dsp.kill('SIGINT');
  expect((await dsp).exitCode).toBe(130);
  expect(readVerdict(latest()).search!.problems[0]).toMatch(/interrupted after \d+ s/);
  expect(globSync('*/lock+*', { cwd: temporary.folder })).toEqual([]);
});

test.runIf(hasRedis)('the workers of a queue make the runs', { timeout }, async () => {
  await using server = await startRedis();
  const worker = execa(
    process.execPath,
    [launcher, 'worker', '--queue', server.url, '--workers', '2'],
    { cwd: project, reject: false },
  );
  onTestFinished(async () => {
    worker.kill();
    await worker;
  });
  await run(`sweep ${brief} ${broken} --budget-seconds 120 --shards 2 --queue ${server.url}`, 1);
  expect(readVerdict(latest()).search!.findings[0]!.needs).toContain('segment-records=4');
  expect(readdirSync(out).filter((name) => name.startsWith('search-'))).toEqual([]);
});

test('watchers that fall behind the kept events are no retry storm', { timeout }, async () => {
  const options = [
    'snapshot-after-entries=20',
    'watch-events-max=20',
    'sweep.mix=kill,partition',
    'sweep.mix-load=idle',
  ].map((option) => `--option ${option}`);
  const store = '--system replicated-log --runtime sim --nodes 3 --workload watch --seed 1-29864';
  await run(`sweep ${store} --depth first --only storm:all ${options.join(' ')}`, 0);
  expect(readFileSync(join(latest(), 'history.jsonl'), 'utf8')).toContain('revision-compacted');
});
