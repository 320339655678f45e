/**
 * The speed of `dsp explore`: `npm run bench:explore -- [reset] [SERVICE…] [APPLICATION…]`, by
 * default the resets and the gallery. It needs PostgreSQL, MariaDB, Redis, and `npm install` in
 * `examples/services` or in `--gallery`.
 *
 * For each service: a whole exploration, and `dsp test` with random faults, seed after seed, until
 * it fails. For `vendure`, `unleash` and `gitea`: an exploration for each of the `--plans`.
 *
 *     --build FOLDER       measures another build of dsp
 *     --installed FOLDER   has the applications, as FOLDER/NAME; otherwise they are installed
 *     --time-limit S       for each exploration of an application
 *     --explore-only       leaves out `dsp test`
 *     --out FOLDER         keeps the results
 *
 * CPU seconds are those of dsp and all that it starts, so the host may be busy. The other figures
 * need an idle one.
 */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { checkout } from '../scripts/applications/install.ts';
import { readGallery } from '../scripts/examples/gallery.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { openState } from '../src/services/explore/state/state.ts';
import { temporaryFolder } from '../src/runtimes/leftovers/temporary-folder.ts';
import { installedMariadb, postgresql, startServer } from '../test/support/driver-servers.ts';
import { applicationNames, flagsByPlan, measureApplication } from './explore-applications.ts';
import { describeMoment, describeTrialRate, measure, readExploration } from './explore-run.ts';
import { linkProject } from './linked-project.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    gallery: { type: 'string', default: join(checkout, 'examples/services') },
    resets: { type: 'string', default: '10000' },
    build: { type: 'string', default: checkout },
    installed: { type: 'string' },
    plans: { type: 'string', default: Object.keys(flagsByPlan).join() },
    'time-limit': { type: 'string' },
    'explore-only': { type: 'boolean', default: false },
    out: { type: 'string' },
  },
});
const plans = values.plans.split(',');
if (!plans.every((plan) => Object.hasOwn(flagsByPlan, plan)))
  throw new Error(`--plans takes some of ${Object.keys(flagsByPlan).join()}`);
const all = readGallery().flatMap(({ name, build }) => (build === undefined ? [name] : []));
const randomFaults =
  '--nemesis lost-reply,restart,kill,pause,partition --fault-seconds 1-1.5 --calm-seconds 2-4 --concurrency 20 --time-limit 15';
using scratch = temporaryFolder();
const settings = {
  build: resolve(values.build),
  installed: values.installed && resolve(values.installed),
  plans,
  timeLimit: values['time-limit'],
  out: resolve(values.out ?? scratch.path),
};

for (const name of positionals.length > 0 ? positionals : ['reset', ...all])
  if (applicationNames.includes(name)) await measureApplication(name, settings);
  else if (name !== 'reset') await compare(name);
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
  const { build } = settings;
  const gallery = resolve(values.gallery);
  const copy = join(settings.out, 'gallery');
  linkProject(gallery, copy, build, [service, 'shared']);
  const place = { build, cwd: join(copy, service), out: join(settings.out, service) };
  const explored = await measure({ ...place, command: 'explore' });
  const figures = readExploration(place.out);
  const ready = explored.momentAt(figures.readyMs);
  const found = explored.findings.find(({ line }) => line.startsWith('violation:'))?.at;
  console.log(`${service}
  dsp explore: ${found ? `found in ${describeMoment(found)}, ${(found.seconds - ready.seconds).toFixed(1)} s after the service was ready (goal 5)` : 'NO VIOLATION'}; ended in ${describeMoment(explored.end)}
  goal 20 trials a second: ${describeTrialRate(figures)}`);
  // A finding costs pauses and more references, so only the fix shows the speed of plain trials.
  await measure({ ...place, command: 'explore --option fixed=true' });
  console.log(`  with the fix: ${describeTrialRate(readExploration(place.out))}`);
  if (values['explore-only']) return;
  const command = `test ${randomFaults} --seed 1 --until-fail --repeat 10 --no-shrink`;
  const { exitCode, end } = await measure({ ...place, command });
  console.log(`  dsp test: ${exitCode === 1 ? 'found' : 'NOT FOUND'} in ${describeMoment(end)}`);
  if (found && exitCode === 1)
    console.log(`  ${(end.seconds / found.seconds).toFixed(1)} times sooner (goal 5)`);
}
