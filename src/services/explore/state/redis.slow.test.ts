import { once } from 'node:events';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { beforeEach, describe, expect, test } from 'vitest';
import { hasRedis, startRedis, type TestServer } from '../../../../test/support/queue.ts';
import { db, expectRestores } from './state.fixture.ts';
import { openState } from './state.ts';

const setUp =
  'SET k1 a EX 9999;HSET h a 1;RPUSH l a b;XADD s 1 a 1;XGROUP CREATE s g 0;SET \xff1 \xfe';
const writes = `SET k#a #b;DEL k#a;PERSIST k#a;EXPIRE h 9999;RENAME k#a k#b;HINCRBY h a #b;LPOP l;APPEND \xff#a x;MOVE k#a 1;XADD s * a #a;XREADGROUP GROUP g c STREAMS s >;XACK s g 1;FLUSHDB;SWAPDB 0 1`;
const dump = `local all = {}
  local reads = { string = {'GET'}, hash = {'HGETALL'}, list = {'LRANGE', 0, -1}, stream = {'DUMP'} }
  for db = 0, 1 do
    redis.call('SELECT', db)
    for _, key in ipairs(redis.call('KEYS', '*')) do
      local read = reads[redis.call('TYPE', key).ok]
      table.insert(all, cjson.encode({ db, key, redis.call('TTL', key) > 0, redis.call(read[1], key, unpack(read, 2)) }))
    end
  end
  return all`;

describe.runIf(hasRedis)('the state of Redis', () => {
  let server: TestServer;
  let client: Redis;
  beforeEach(async () => {
    server = await startRedis(['--appendonly', 'no']);
    client = new Redis(server.url).on('error', () => {});
    return () => (client.disconnect(), server[Symbol.asyncDispose]());
  });
  const open = () => openState([{ node: db, url: server.url }]);

  test('restores all keys after random writes, at nested checkpoints', async () => {
    const sql = async (text: string): Promise<void> => {
      const [command, ...words] = text.split(' ');
      if (command !== 'ROLLBACK')
        await client.call(
          command!,
          words.map((word) => Buffer.from(word, 'latin1')),
        );
    };
    for (const command of setUp.split(';')) await sql(command);
    await using state = await open();
    await expectRestores({ state, sql }, writes.split(';'), async () =>
      ((await client.callBuffer('EVAL', dump, 0)) as Buffer[])
        .map((line) => line.toString('latin1'))
        .toSorted(),
    );
  });

  test('restores only the keys that were touched', async () => {
    await client.mset('a', 1, 'b', 1, 'c', 1);
    await using state = await open();
    await client.incr('a');
    await state.reset();
    expect(await client.info('commandstats')).toContain('cmdstat_restore:calls=1,');
  });

  test('an idle BullMQ worker takes a job after each reset', async () => {
    const connection = { host: '127.0.0.1', port: server.port };
    await using stack = new AsyncDisposableStack();
    const queue = stack.adopt(new Queue('q', { connection }), (it) => it.close());
    const worker = stack.adopt(
      new Worker('q', async () => {}, { connection, drainDelay: 999 }),
      (it) => it.close(),
    );
    await Promise.all([queue.waitUntilReady(), worker.waitUntilReady()]);
    await using state = await open();
    for (const delay of [0, 5, 0, 5]) {
      await Promise.all([once(worker, 'completed'), queue.add('job', {}, { delay })]);
      expect(await queue.getCompletedCount()).toBe(1);
      await state.reset();
    }
  });

  test('refuses to continue after the server has restarted', async () => {
    await using state = await open();
    await server.kill();
    await server.start('lost');
    await expect(state.reset()).rejects.toMatchObject({ type: 'not-restored' });
  });
});
