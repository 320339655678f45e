/**
 * The speed of `dsp explore`: `npm run bench:explore -- [reset] [SERVICE…]`, by default all. It
 * needs PostgreSQL, MariaDB, Redis, and `npm install` in `examples/services` or in `--gallery`.
 *
 * For each service: a whole exploration, and `dsp test` with random faults, seed after seed, until
 * it fails. CPU seconds are those of the whole host, which must be idle otherwise.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { readGallery } from '../scripts/examples/gallery.ts';
import type { ExploreMarks } from '../src/core/model/explore.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { openState } from '../src/explore/state/state.ts';
import { temporaryFolder } from '../src/runtimes/leftovers/temporary-folder.ts';
import { installedMariadb, postgresql, startServer } from '../test/support/driver-servers.ts';
import { builtDsp } from './built-dsp.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    gallery: { type: 'string', default: join(import.meta.dirname, '../examples/services') },
    resets: { type: 'string', default: '10000' },
  },
});
const all = readGallery().flatMap(({ name, build }) => (build === undefined ? [name] : []));
const randomFaults =
  '--nemesis lost-reply,restart,kill,pause,partition --fault-seconds 1-1.5 --calm-seconds 2-4 --concurrency 20 --time-limit 15';

for (const name of positionals.length > 0 ? positionals : ['reset', ...all])
  if (name !== 'reset') await compare(name);
  else
    for (const kind of ['PostgreSQL', 'MariaDB'] as const) {
      await measureReset(kind, 1000, 200);
      await measureReset(kind, 100_000, Number(values.resets));
    }

/** Each reset undoes eight rows in two tables. */
async function measureReset(
  kind: 'PostgreSQL' | 'MariaDB',
  rows: number,
  resets: number,
): Promise<void> {
  const isPostgres = kind === 'PostgreSQL';
  await using server = await startServer(isPostgres ? postgresql : installedMariadb);
  const address = `127.0.0.1:${server.members['localhost']!.port}`;
  const url = isPostgres
    ? `postgres://postgres@${address}/postgres`
    : `mysql://root@${address}/test`;
  const client: { query(text: string): Promise<unknown>; end(): Promise<void> } = isPostgres
    ? await new pg.Client(url).connect()
    : await createConnection({ uri: url, multipleStatements: true });
  await client.query(`CREATE TABLE wallets (id int PRIMARY KEY, balance int);
    CREATE TABLE entries (id serial PRIMARY KEY, wallet int, FOREIGN KEY (wallet) REFERENCES wallets (id) ON DELETE CASCADE);
    INSERT INTO wallets SELECT seq, 0 FROM ${isPostgres ? `generate_series(1, ${rows}) seq` : `seq_1_to_${rows}`};
    INSERT INTO entries (wallet) SELECT id FROM wallets; CREATE INDEX by_wallet ON entries (wallet)`);
  const openedMs = performance.now();
  await using state = await openState([{ node: 'db' as NodeId, url }]);
  const opening = `opened in ${Math.round(performance.now() - openedMs)} ms`;
  const times: number[] = [];
  while (times.length < resets) {
    await client.query(`UPDATE wallets SET balance = 1 WHERE id IN (1, 2, 3);
      INSERT INTO entries (wallet) VALUES (1), (2), (3); DELETE FROM wallets WHERE id = 4`);
    const beganMs = performance.now();
    await state.reset();
    times.push(performance.now() - beganMs);
  }
  await client.end();
  const median = (some: number[]): string =>
    some.toSorted((a, b) => a - b)[some.length >> 1]!.toFixed(1);
  console.log(
    `${kind}, ${rows} rows a table: ${opening}; a reset takes ${median(times.slice(0, 100))} ms, and ${median(times.slice(-100))} ms after ${resets} (goal 10)`,
  );
}

async function compare(service: string): Promise<void> {
  using out = temporaryFolder();
  const explored = await measure(service, 'explore', out.path);
  const [header, ...marks] = readFileSync(join(out.path, 'latest/history.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map(
      (line) =>
        JSON.parse(line) as { startedAt: string; f: string; timeNs: number; value: unknown },
    );
  const readyMs =
    Date.parse(header!.startedAt) + marks.find(({ f }) => f === 'set-up')!.timeNs / 1e6;
  const ended = marks.find(({ f }) => f === 'explore-ended')?.value as
    | ExploreMarks['explore-ended']
    | undefined;
  const trials = ended?.coverage.reduce((sum, { tried }) => sum + tried, 0) ?? 0;
  const gapsNs = marks.flatMap(({ f, timeNs }, i) =>
    f === 'explore-trial' ? [timeNs - marks[i - 1]!.timeNs] : [],
  );
  const rate = (gapsNs.length * 1e9) / gapsNs.reduce((sum, gap) => sum + gap, 0);
  const medianMs = gapsNs.toSorted((a, b) => a - b)[gapsNs.length >> 1]! / 1e6;
  const tested = await measure(
    service,
    `test ${randomFaults} --seed 1 --until-fail --repeat 10 --no-shrink`,
    out.path,
  );
  const { found } = explored;
  console.log(`${service}
  dsp explore: ${found ? `found in ${found.text}, ${((found.atMs - readyMs) / 1000).toFixed(1)} s after the service was ready (goal 5)` : 'NO VIOLATION'}; ended in ${explored.end.text}
  ${rate.toFixed(1)} trials a second (goal 20), the median in ${medianMs.toFixed(0)} ms; ${trials} in ${ended?.seconds} s with references and restarts
  dsp test: ${tested.exitCode === 1 ? 'found' : 'NOT FOUND'} in ${tested.end.text}`);
  if (found && tested.exitCode === 1)
    console.log(`  ${(tested.end.seconds / found.seconds).toFixed(1)} times sooner (goal 5)`);
}

async function measure(service: string, command: string, out: string) {
  const beganMs = Date.now();
  const before = hostCpuSeconds();
  const sample = () => {
    const atMs = Date.now();
    const seconds = (atMs - beganMs) / 1000;
    return {
      atMs,
      seconds,
      text: `${seconds.toFixed(1)} s (${(hostCpuSeconds() - before).toFixed(1)} CPU s)`,
    };
  };
  const options = { cwd: join(values.gallery, service), reject: false };
  const running = execa(process.execPath, builtDsp(...command.split(' '), '--out', out), options);
  let found: ReturnType<typeof sample> | undefined;
  for await (const line of running.iterable({ from: 'stderr' }))
    if (line.startsWith('violation:')) found ??= sample();
  const { exitCode = Infinity, stderr } = await running;
  if (exitCode > 2) throw new Error(stderr);
  return { exitCode, found, end: sample() };
}

/** The times of child processes lack those that still run, or die with their parent. */
function hostCpuSeconds(): number {
  const [, user, nice, system] = readFileSync('/proc/stat', 'latin1').split(/ +/).map(Number);
  return (user! + nice! + system!) / 100;
}
