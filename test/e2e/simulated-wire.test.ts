/** What only the simulator knows of an exchange: its action, its frames and its lock wait. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Exchange } from '../../src/core/model/exchange.ts';
import { readWireLog } from '../../src/store/wire-log.ts';
import { commandsIn, databaseProject, hasDatabases } from '../support/database-project.ts';
import type { OwnProject } from '../support/own-project.ts';

const full = { tags: 'full' };

let project: OwnProject;
const { run, latest } = commandsIn(() => project);

/** The service lists only its first deposits, so that the run fails and has a log. */
async function logOf(driver: string, source: string, flags = ''): Promise<readonly Exchange[]> {
  const end = `import { serve, url } from '../wallet.js';
    const ids = [];
    serve({
      read: async () => ids.slice(0, 2),
      deposit: (key, id) => deposit(key, id).then(() => void ids.push(id)),
    });`;
  project.write(`drivers/${driver}.js`, `${source}\n${end}`);
  const load = '--nemesis none --time-limit 0.5 --rate 200 --recovery-bound-seconds 1 --no-shrink';
  const calm = '--option sim.conditions=calm --option sim.latency-ms=5';
  const { exitCode, all } = await run(`--system with-${driver} ${load} ${calm}${flags}`);
  expect(exitCode, all).toBe(1);
  return readWireLog(latest())!.between(0, Infinity);
}

function starting(log: readonly Exchange[], start: string): Exchange[] {
  const found = log.filter(({ text }) => text.startsWith(start));
  expect(found.length).toBeGreaterThan(5);
  return found;
}

describe.runIf(hasDatabases())('the wire log of a simulated run', () => {
  beforeAll(async () => {
    project = await databaseProject('basic-drivers');
    const config = readFileSync(`${project.folder}/dsp.config.ts`, 'utf8');
    project.write('dsp.config.ts', config.replace('count: 2', 'count: 1'));
  }, 600_000);
  afterAll(() => project[Symbol.dispose]());

  test('tells actions and a worker apart in a crowded pool, and names lock holders', async () => {
    const source = `import pg from 'pg';
      const pool = new pg.Pool({ connectionString: url, max: 2 });
      setInterval(() => pool.query("SELECT 'worker'"), 50);
      const note = (id) => pool.query('SELECT $1::int', [id]);
      async function deposit(key, id) {
        await note(id);
        const db = await pool.connect();
        for (const sql of ['BEGIN', 'LOCK wallets', 'COMMIT']) await db.query(sql);
        db.release();
      }`;
    const log = await logOf('pg', source);
    const notes = starting(log, 'SELECT $1');
    expect(notes.filter(({ action, parameters }) => `${action}` !== parameters[0])).toEqual([]);
    expect(notes.find(({ frames }) => frames)!.frames!.slice(0, 2)).toEqual([
      'drivers/pg.js:4',
      'drivers/pg.js:6',
    ]);
    expect(starting(log, "SELECT 'worker'").filter((each) => 'action' in each)).toEqual([]);
    expect(starting(log, 'POST /').filter((each) => !('action' in each))).toEqual([]);
    const { waitedFor, endedNs } = starting(log, 'LOCK').find((each) => each.waitedFor)!;
    const { connection } = starting(log, 'COMMIT').find((each) => each.endedNs === endedNs)!;
    expect(waitedFor).toEqual({ connection, until: 'COMMIT' });
  });

  test('tells actions apart whose commands are sent in one write', async () => {
    const source = `import Redis from 'ioredis';
      const redis = new Redis(url, { enableAutoPipelining: true });
      const deposit = async (key, id) => void (await redis.get('deposit:' + id));`;
    const reads = starting(await logOf('ioredis', source), 'GET deposit');
    expect(new Set(reads.map(({ arrivedNs }) => arrivedNs)).size).toBeLessThan(reads.length);
    expect(reads.filter(({ action, text }) => text !== `GET deposit:${action}`)).toEqual([]);
  });

  test('shows that prepared writes of mysql2 are held, and its reads are not', full, async () => {
    const source = `import mysql from 'mysql2/promise';
      const pool = mysql.createPool({ uri: url });
      async function deposit(key, id) {
        await pool.execute('SELECT ids FROM wallets WHERE id = ?', [key]);
        await pool.execute('UPDATE wallets SET ids = ? WHERE id = ?', [id, key]);
      }`;
    const log = await logOf('mysql2', source, ' --option sim.hold-share=1');
    expect(starting(log, 'UPDATE').filter(({ heldNs }) => !heldNs)).toEqual([]);
    expect(starting(log, 'SELECT ids').filter(({ heldNs }) => heldNs)).toEqual([]);
  });
});
