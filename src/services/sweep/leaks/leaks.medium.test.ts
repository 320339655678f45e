import { beforeEach, describe, expect, test } from 'vitest';
import { redactionScope, redactor } from '../../../redaction/current.ts';
import { type Client, Scene } from './leaks.fixture.ts';

let scene: Scene;
beforeEach(() => (scene = new Scene())[Symbol.dispose]);

const write = "UPDATE users SET password = 'hunter2'";
const read = 'SELECT * FROM users';

/** Gives each instance a pool that opens up to 5 connections when it needs them. */
function usePools() {
  const one = { free: 5, idle: [] as Client[] };
  const two = { free: 5, idle: [] as Client[] };
  scene.handle = async (node) => {
    const pool = node === 'api-1' ? one : two;
    while (pool.free === 0) await scene.wait(10);
    pool.free -= 1;
    const client = pool.idle.pop() ?? (await scene.connect(node, 'db'));
    await client.ask(write);
    pool.idle.push(client);
    pool.free += 1;
  };
  return { one, two };
}

/** Returns the function that stops it. */
function repeat(client: Client, request: () => string, everyMs = 200): () => void {
  const next = (): void => {
    void client.ask(request());
    cancel = scene.time.after(everyMs, next);
  };
  let cancel = scene.time.after(everyMs, next);
  return () => cancel();
}

test('lists the used links by role, including one that only has a subscription', async () => {
  await scene.connect('api-1', 'redis', 'SUBSCRIBE news');
  scene.handle = (node) => scene.connect(node, 'db', read, write);
  expect(await (await scene.calm()).usedLinks(1)).toMatchObject([
    { from: 'api', to: 'redis', protocol: 'redis', requests: 0, writes: 0 },
    { from: 'clients', to: 'api', protocol: 'http', requests: 80, writes: 80 },
    { from: 'api', to: 'db', protocol: 'postgresql', requests: 160, writes: 80 },
  ]);
});

describe('an idle transaction', () => {
  test('is reported once, with the statement that took its locks', async () => {
    const watcher = await scene.calm();
    await scene.connect('api-2', 'db', 'BEGIN', write, read);
    const summary =
      'api-2 left a transaction on db idle for 20 s after `UPDATE users SET password = ?`';
    expect(await watcher.check()).toEqual([
      { type: 'idle-in-transaction', from: 'api', to: 'db', summary, isCertain: true },
    ]);
    expect(await watcher.check()).toEqual([]);
  });

  test('is only a warning if it has just read', async () => {
    const watcher = await scene.calm();
    await scene.connect('api-2', 'db', 'BEGIN', write, 'COMMIT', 'BEGIN', read);
    expect(await watcher.check()).toMatchObject([{ isCertain: false }]);
  });

  test.each(['COMMIT', 'close'])('passes if it ends late with %s', async (how) => {
    const watcher = await scene.calm();
    const { ask, close } = await scene.connect('api-1', 'db', 'BEGIN', write);
    scene.time.after(15_000, () => (how === 'close' ? close() : void ask(how)));
    expect(await watcher.check()).toEqual([]);
  });

  test.each([read, 'SELECT pg_advisory_xact_lock(1)'])(
    'passes after %s if the calm step had one, which excuses no write',
    async (sql) => {
      const first = await scene.connect('api-1', 'db', 'BEGIN', sql);
      const watcher = await scene.calm();
      first.close();
      await scene.connect('api-2', 'db', 'BEGIN', sql);
      expect(await watcher.check()).toEqual([]);
      await scene.connect('api-2', 'db', 'BEGIN', write);
      expect(await watcher.check()).toMatchObject([{ isCertain: true }]);
    },
  );
});

describe('a pool', () => {
  test('that has lost one slot is reported once', async () => {
    const { two } = usePools();
    const watcher = await scene.calm();
    two.free -= 1;
    const summary = 'api-2 uses only 4 of its 5 connections to db while 8 requests wait';
    expect(await watcher.check()).toEqual([
      { type: 'pool-shrunk', from: 'api', to: 'db', summary, isCertain: true },
    ]);
    expect(await watcher.check()).toEqual([]);
  });

  test('that has closed its idle connections passes at once', async () => {
    const { one } = usePools();
    const watcher = await scene.calm();
    for (const client of one.idle.splice(0)) client.close();
    const startMs = scene.time.nowMs;
    expect(await watcher.check()).toEqual([]);
    expect(scene.time.nowMs - startMs).toBeLessThan(100);
  });

  test('passes if its slot comes back late', async () => {
    const { one } = usePools();
    const watcher = await scene.calm();
    one.free -= 1;
    scene.time.after(19_000, () => (one.free += 1));
    expect(await watcher.check()).toEqual([]);
  });

  test("passes if a leader's connection has moved to it", async () => {
    const { one, two } = usePools();
    one.free = 4;
    const watcher = await scene.calm();
    one.free = 5;
    two.free = 4;
    expect(await watcher.check()).toEqual([]);
  });

  test.each([230, 370, 610, 1490])('passes beside a heartbeat every %i ms', async (everyMs) => {
    usePools();
    repeat(await scene.connect('api-1', 'db'), () => write, everyMs);
    const watcher = await scene.calm();
    for (let step = 0; step < 5; step++) expect(await watcher.check()).toEqual([]);
  });

  test('passes if slow requests no longer need it', async () => {
    usePools();
    const watcher = await scene.calm();
    scene.handle = () => scene.wait(1000);
    expect(await watcher.check()).toEqual([]);
  });
});

describe.each([
  ['db', 'SELECT * FROM outbox WHERE due < TIME', 200],
  ['db', 'SELECT * FROM jobs FOR UPDATE SKIP LOCKED', 200],
  ['redis', 'RPOP jobs', 1000],
  ['db', 'SELECT * FROM jobs LIMIT 1 FOR UPDATE SKIP LOCKED', 2800],
  ['redis', 'BRPOP jobs 0', 0],
  ['redis', 'SUBSCRIBE jobs', 0],
  ['db', 'LISTEN jobs', 0],
])('a consumer on %s with %s', (to, request, everyMs) => {
  async function consume(node: string): Promise<() => void> {
    const client = await scene.connect(node, to);
    const text = () => request.replace('TIME', String(1.7e12 + scene.time.nowMs));
    void client.ask(text());
    return everyMs > 0 ? repeat(client, text, everyMs) : client.close;
  }

  test('is reported once if it has stopped', async () => {
    const stop = await consume('api-1');
    const watcher = await scene.calm();
    expect(await watcher.check()).toEqual([]);
    stop();
    await scene.wait(10);
    const summary = expect.stringMatching(/^api did not resume `.*(jobs|outbox)/) as string;
    expect(await watcher.check()).toEqual([
      { type: 'consumer-stopped', from: 'api', to, summary, isCertain: true },
    ]);
    expect(await watcher.check()).toEqual([]);
  });

  test('passes if a standby takes over after a long backoff', async () => {
    const stop = await consume('api-1');
    const watcher = await scene.calm();
    stop();
    await scene.wait(10);
    scene.time.after(18_000, () => void consume('api-2'));
    expect(await watcher.check()).toEqual([]);
  });

  test('is a warning if one of two has stopped', async () => {
    const [stop] = [await consume('api-1'), await consume('api-2')];
    const watcher = await scene.calm();
    stop();
    await scene.wait(10);
    expect(await watcher.check()).toMatchObject([{ isCertain: false }]);
  });
});

test('the look-ups of a worker with a backlog are no polls', async () => {
  let id = 0;
  const stop = repeat(await scene.connect('api-1', 'db'), () => `${read} WHERE id = ${id++}`);
  const watcher = await scene.calm();
  stop();
  await scene.wait(10);
  expect(await watcher.check()).toEqual([]);
});

test('the worker of another queue does not hide one that has stopped', async () => {
  const work = async (queue: string) =>
    repeat(
      await scene.connect('api-1', 'db'),
      () => `SELECT * FROM jobs WHERE name = '${queue}' FOR UPDATE SKIP LOCKED`,
    );
  const stop = await work('mail');
  const watcher = await scene.calm();
  stop();
  await work('cron');
  await scene.wait(10);
  expect(await watcher.check()).toMatchObject([{ type: 'consumer-stopped' }]);
});

test('an interrupted check reports nothing', async () => {
  const { one } = usePools();
  const interrupt = new AbortController();
  const watcher = await scene.calm(interrupt.signal);
  one.free -= 1;
  scene.time.after(100, () => interrupt.abort());
  expect(await watcher.check()).toEqual([]);
});

test('a subscriber may come back with a new name for its channel', async () => {
  const first = await scene.connect('api-1', 'redis', 'SUBSCRIBE inbox:kxq');
  const watcher = await scene.calm();
  first.close();
  await scene.connect('api-1', 'redis', 'SUBSCRIBE inbox:wvz');
  expect(await watcher.check()).toEqual([]);
});

test('a lost subscription is a warning while its role still polls', async () => {
  const listener = await scene.connect('api-1', 'db', 'LISTEN jobs');
  repeat(await scene.connect('api-1', 'db'), () => read);
  const watcher = await scene.calm();
  await listener.ask('UNLISTEN *');
  expect(await watcher.check()).toMatchObject([{ isCertain: false }]);
});

test('a secret in the name of a queue is redacted', async () => {
  using _ = redactionScope();
  redactor().addSecret('k7Qp2xVb9Lm4');
  const stop = repeat(await scene.connect('api-1', 'redis'), () => 'RPOP jobs:k7Qp2xVb9Lm4');
  const watcher = await scene.calm();
  stop();
  await scene.wait(10);
  expect((await watcher.check())[0]!.summary).toMatch(/RPOP jobs:(?!k7)/);
});
