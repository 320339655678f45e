/** Scripted races and failures through both halves of the scheduler, on a virtual clock. */
import { describe, expect, test } from 'vitest';
import type { Disturbance, Failure, Race, Statement } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { nsPerMs } from '../../../core/time.ts';
import {
  api1,
  api2,
  type Handler,
  MemoryCluster,
  type Query,
} from '../in-memory/cluster.fixture.ts';
import {
  addTen,
  inTransaction,
  lockThenWrite,
  readThenWrite,
  selectBalance,
} from '../in-memory/wallets.fixture.ts';

/** The requests A and B, with the handlers and the instances that serve them. */
function scenario(
  handlers: readonly Handler[],
  nodes: readonly NodeId[] = [api1, api1],
  cluster = new MemoryCluster(),
) {
  const { clock, state, scheduler, database } = cluster;

  async function execute(actors: readonly number[], disturbance?: Disturbance) {
    await state.reset();
    await scheduler.begin(disturbance);
    const replies = await scheduler.send(
      actors.map((actor) => {
        const node = nodes[actor]!;
        const send = () => cluster.serve(node, handlers[actor]!, 20_000);
        return { actor, node, usualMs: 0, send };
      }),
    );
    await scheduler.awaitQuiet(25, 1000);
    const traffic = await scheduler.end(100);
    return {
      ...traffic,
      order: traffic.statements.map(labelOf),
      statuses: replies.map(({ status }) => status),
      balance: database.balanceOf(1),
    };
  }

  const alone = (actor: number) => clock.until(execute([actor]));

  /** Finds a statement's id as an exploration does, in undisturbed executions. */
  async function idsOf(labels: readonly string[]): Promise<string[]> {
    const all: Statement[] = [];
    for (const actor of handlers.keys()) all.push(...(await alone(actor)).statements);
    return labels.map((label) => all.findLast((each) => labelOf(each) === label)?.id ?? label);
  }

  return {
    cluster,
    alone,
    /** Preempts a request before the last of its statements with each label, such as `A UPDATE`. */
    async race(...labels: string[]) {
      const first = labels[0]!.startsWith('A') ? 0 : 1;
      const race: Race = { kind: 'race', first, switches: await idsOf(labels) };
      return clock.until(execute([0, 1], race));
    },
    async fail(label: string, failure: Omit<Failure, 'statement'>) {
      const [statement] = await idsOf([label]);
      return clock.until(execute([0], { ...failure, statement: statement! }));
    },
  };
}

const labelOf = ({ actor, text }: Statement): string =>
  `${actor === undefined ? 'worker' : 'AB'[actor]} ${text.split(' ')[0]}`;

/** The virtual time between the arrivals of two statements at the database. */
const msBetween = (statements: readonly Statement[], from: number, to: number): number =>
  (statements[to]!.arrivedNs - statements[from]!.arrivedNs) / nsPerMs;

describe('preemption', () => {
  test.each([
    ['one instance', [api1, api1]],
    ['two instances', [api1, api2]],
  ])('B runs completely between two statements of A, on %s', async (_, nodes) => {
    expect(await scenario([readThenWrite, readThenWrite], nodes).race('A UPDATE')).toMatchObject({
      order: ['A SELECT', 'B SELECT', 'B UPDATE', 'A UPDATE'],
      statuses: ['200', '200'],
      balance: 10,
      hasFired: true,
    });
  });

  test('either request can go first', async () => {
    const { order } = await scenario([readThenWrite, readThenWrite]).race('B UPDATE');
    expect(order).toEqual(['B SELECT', 'A SELECT', 'A UPDATE', 'B UPDATE']);
  });

  test('a second preemption returns the turn to A', async () => {
    const requests = scenario([readThenWrite, readThenWrite]);
    const { order, hasFired, statements } = await requests.race('A UPDATE', 'B UPDATE');
    expect(order).toEqual(['A SELECT', 'B SELECT', 'A UPDATE', 'B UPDATE']);
    expect(hasFired).toBe(true);
    expect(msBetween(statements, 0, 3)).toBeLessThan(250);
  });

  test('a preemption before the first statement gives a serial order', async () => {
    expect(await scenario([readThenWrite, readThenWrite]).race('A SELECT')).toMatchObject({
      order: ['B SELECT', 'B UPDATE', 'A SELECT', 'A UPDATE'],
      balance: 20,
    });
  });

  test('the ids tell repeats of one statement apart', async () => {
    const twice: Handler = async (query) => {
      await query(addTen(1));
      await query(addTen(1));
    };
    const { order } = await scenario([twice, twice]).race('A UPDATE');
    expect(order).toEqual(['A UPDATE', 'B UPDATE', 'B UPDATE', 'A UPDATE']);
  });

  test('a race whose preemption point never comes has not fired, but still ends', async () => {
    expect(await scenario([readThenWrite, readThenWrite]).race('A DELETE')).toMatchObject({
      order: ['A SELECT', 'A UPDATE', 'B SELECT', 'B UPDATE'],
      hasFired: false,
    });
  });

  test('a request can be preempted after its response', async () => {
    const respondsEarly: Handler = async (query) => void readThenWrite(query);
    expect(await scenario([respondsEarly, respondsEarly]).race('A UPDATE')).toMatchObject({
      order: ['A SELECT', 'B SELECT', 'B UPDATE', 'A UPDATE'],
      balance: 10,
    });
  });
});

describe('locks', () => {
  test('a blocked request returns the turn, and continues only after the other', async () => {
    const depositThenRead: Handler = async (query) => {
      await lockThenWrite(query);
      await query(selectBalance(1));
    };
    const raced = await scenario([depositThenRead, lockThenWrite]).race('A UPDATE');
    expect(raced.order.join(', ')).toBe(
      'A BEGIN, A SELECT, B BEGIN, B SELECT, A UPDATE, A COMMIT, A SELECT, B UPDATE, B COMMIT',
    );
    expect(raced.statements.filter((each) => each.wasBlocked).map(labelOf)).toEqual(['B SELECT']);
    expect(msBetween(raced.statements, 3, 4)).toBeLessThan(250);
    expect(raced).toMatchObject({ balance: 20, hasFired: true });
  });

  test('a request that gets its lock waits for the reply until the other has finished', async () => {
    const cluster = new MemoryCluster();
    const finished: string[] = [];
    const lockThenWork: Handler = async (query) => {
      await lockThenWrite(query);
      await cluster.sleep(20);
      finished.push('A');
    };
    const deposit: Handler = async (query) => {
      await query(addTen(1));
      finished.push('B');
    };
    await scenario([lockThenWork, deposit], undefined, cluster).race('A COMMIT');
    // The earlier entries come from the undisturbed executions.
    expect(finished.slice(-2)).toEqual(['A', 'B']);
  });

  test('a slow statement is not taken for a blocked one', async () => {
    const slow: Handler = async (query) => {
      await query('SELECT pg_sleep(2) FROM wallets');
      await query(addTen(1));
    };
    const { order, statements } = await scenario([readThenWrite, slow]).race('A UPDATE');
    expect(order).toEqual(['A SELECT', 'B SELECT', 'B UPDATE', 'A UPDATE']);
    expect(statements.filter((each) => each.wasBlocked)).toEqual([]);
  });

  test('in a deadlock, the server fails one request and the other completes', async () => {
    const transfer =
      (from: number, to: number): Handler =>
      (query) =>
        inTransaction(query, async () => {
          await query(addTen(from));
          await query(addTen(to));
        });
    const raced = await scenario([transfer(1, 2), transfer(2, 1)]).race('A UPDATE');
    expect(raced).toMatchObject({ statuses: ['500', '200'], balance: 10, hasFired: true });
    const blocked = raced.statements.filter((each) => each.wasBlocked);
    expect(blocked.map((each) => [labelOf(each), each.result?.slice(0, 5)])).toEqual([
      ['B UPDATE', 'UPDAT'],
      ['A UPDATE', '40P01'],
    ]);
  });
});

describe('timeouts', () => {
  /** Deposits under a mutex of the service, which no database can report. */
  function underMutex(): Handler {
    let last = Promise.resolve();
    return (query) => (last = last.then(() => readThenWrite(query)));
  }

  test.each([
    ['one instance', [api1, api1], 250],
    ['two instances', [api1, api2], 1500],
  ])('a request that waits inside the service loses its turn, on %s', async (_, nodes, limitMs) => {
    const handler = underMutex();
    const raced = await scenario([handler, handler], nodes).race('A UPDATE');
    expect(raced).toMatchObject({
      order: ['A SELECT', 'A UPDATE', 'B SELECT', 'B UPDATE'],
      balance: 20,
      hasFired: true,
    });
    expect(msBetween(raced.statements, 0, 1)).toBeCloseTo(limitMs, -1.5);
  });

  test('a statement that runs for too long loses its turn', async () => {
    const slow: Handler = (query) => query('SELECT pg_sleep(10) FROM wallets').then(() => 200);
    const { statements, statuses } = await scenario([readThenWrite, slow]).race('A UPDATE');
    // A gets the turn after 3 s, but must wait for B's statement. The second timeout ends the race.
    expect(statements.map(labelOf)).toEqual(['A SELECT', 'B SELECT', 'A UPDATE']);
    expect(msBetween(statements, 1, 2)).toBeGreaterThan(3000);
    expect(msBetween(statements, 1, 2)).toBeLessThan(10_000);
    expect(statuses).toEqual(['200', '200']);
  });
});

describe('locks that an earlier race has shown', () => {
  const durationMs = ({ statements }: { statements: readonly Statement[] }): number =>
    msBetween(statements, 0, statements.length - 1);

  /** Tries for the row's lock every 50 ms. `otherwise` follows the last attempt. */
  function spinning(cluster: MemoryCluster, attemptsMax: number, otherwise: Handler): Handler {
    const deposit = (query: Query) =>
      inTransaction(query, async () => {
        const balance = await query(`${selectBalance(1)} FOR UPDATE NOWAIT`);
        await query(`UPDATE wallets SET balance = ${balance + 10} WHERE id = 1`);
      });
    return async (query) => {
      for (let attempt = 0; attempt < attemptsMax; attempt++) {
        if (
          await deposit(query).then(
            () => true,
            () => false,
          )
        )
          return 200;
        await cluster.sleep(50);
      }
      return otherwise(query);
    };
  }

  function spinners(attemptsMax: number, otherwise: Handler = async () => 409) {
    const cluster = new MemoryCluster();
    const handler = spinning(cluster, attemptsMax, otherwise);
    return scenario([handler, handler], undefined, cluster);
  }

  test('a spin is sat out once, and later races end alike without the wait', async () => {
    const requests = spinners(Infinity);
    const first = await requests.race('A UPDATE');
    const later = await requests.race('A COMMIT');
    expect(durationMs(first)).toBeGreaterThan(3000);
    expect(durationMs(later)).toBeLessThan(150);
    for (const raced of [first, later])
      expect(raced).toMatchObject({ statuses: ['200', '200'], balance: 20, hasFired: true });
  });

  test('a request that gives up does so in one race, and in its repetition', async () => {
    const requests = spinners(20);
    expect((await requests.race('A UPDATE')).statuses).toEqual(['200', '409']);
    expect(durationMs(await requests.race('A COMMIT'))).toBeLessThan(150);
    expect((await requests.race('A UPDATE')).statuses).toEqual(['200', '409']);
  });

  test('a request that goes on without the lock is waited for in each race', async () => {
    const requests = spinners(20, (query) => readThenWrite(query, 2));
    for (const label of ['A UPDATE', 'A COMMIT']) {
      await requests.race(label);
      expect(requests.cluster.database.balanceOf(2)).toBe(10);
    }
  });

  const steps = ['BEGIN', selectBalance(1), addTen(1), 'COMMIT', selectBalance(3)];

  /** Without the mutex, a request starts just after the short silence of a known lock has ended. */
  function longUnderMutex(cluster: MemoryCluster, state: { isLocking: boolean }): Handler {
    let last: Promise<unknown> = Promise.resolve();
    return async (query) => {
      const work = async () => {
        for (const sql of [...steps, 'BEGIN', selectBalance(2), 'ROLLBACK'])
          await query(sql).then(() => cluster.sleep(2));
      };
      await (state.isLocking ? (last = last.then(work)) : cluster.sleep(26).then(work));
    };
  }

  test('a mutex is sat out only where the holder may not have it', async () => {
    const cluster = new MemoryCluster();
    const handler = longUnderMutex(cluster, { isLocking: true });
    const requests = scenario([handler, handler], undefined, cluster);
    const first = await requests.race('A UPDATE');
    const inside = await requests.race('A COMMIT');
    expect(durationMs(first)).toBeGreaterThan(250);
    expect(durationMs(inside)).toBeLessThan(100);
    expect(inside).toMatchObject({ order: first.order, balance: 20, hasFired: true });
    expect(durationMs(await requests.race('A ROLLBACK'))).toBeGreaterThan(250);
  });

  test('a race has not fired if the request was only slow, and the next one waits', async () => {
    const cluster = new MemoryCluster();
    const state = { isLocking: true };
    const handler = longUnderMutex(cluster, state);
    const requests = scenario([handler, handler], undefined, cluster);
    await requests.race('A UPDATE');
    state.isLocking = false;
    expect((await requests.race('A COMMIT')).hasFired).toBe(false);
    const { hasFired, order } = await requests.race('A COMMIT');
    expect(hasFired).toBe(true);
    expect(order.indexOf('B SELECT')).toBeLessThan(order.indexOf('A COMMIT'));
  });
});

describe('background traffic', () => {
  /** A health check that reads another wallet every 3 ms. */
  function startHealthCheck(cluster: MemoryCluster): { count: number } {
    const query = cluster.connect(api1);
    const checks = { count: 0 };
    void (async () => {
      for (; ; checks.count++) {
        await query(selectBalance(99));
        await cluster.sleep(3);
      }
    })();
    return checks;
  }

  test('is neither recorded nor held once it has been learned', async () => {
    const cluster = new MemoryCluster();
    const checks = startHealthCheck(cluster);
    await cluster.clock.until(cluster.scheduler.learnBackground(20));
    let checksDuringB = 0;
    const pausing: Handler = async (query) => {
      const before = checks.count;
      await cluster.sleep(100);
      checksDuringB = checks.count - before;
      await readThenWrite(query);
    };
    const { order } = await scenario([readThenWrite, pausing], undefined, cluster).race('A UPDATE');
    expect(order).toEqual(['A SELECT', 'B SELECT', 'B UPDATE', 'A UPDATE']);
    expect(checksDuringB).toBeGreaterThan(20);
  });

  test('is recorded if it has not been learned', async () => {
    const { cluster, alone } = scenario([readThenWrite]);
    startHealthCheck(cluster);
    const { statements } = await alone(0);
    expect(statements.map(({ text }) => text)).toContain(selectBalance(99));
  });

  test('a statement from a node without a request belongs to a worker', async () => {
    const cluster = new MemoryCluster();
    const enqueue: Handler = async (query) => {
      await query(selectBalance(1));
      void cluster.connect(api2)(addTen(1));
    };
    const { order } = await scenario([enqueue], undefined, cluster).alone(0);
    expect(order).toEqual(['A SELECT', 'worker UPDATE']);
  });
});

describe('failures', () => {
  test.each([
    ['a cut', readThenWrite, 'A UPDATE', { kind: 'cut' }, 0],
    ['a lost reply', readThenWrite, 'A UPDATE', { kind: 'lost-reply' }, 10],
    ['an error', readThenWrite, 'A UPDATE', { kind: 'error', error: '40P01' }, 0],
    ['a cut', lockThenWrite, 'A BEGIN', { kind: 'cut' }, 0],
    ['a cut', lockThenWrite, 'A COMMIT', { kind: 'cut' }, 0],
    ['a lost reply', lockThenWrite, 'A COMMIT', { kind: 'lost-reply' }, 10],
  ] as const)('%s in %o at %s fails the request', async (_, handler, label, failure, balance) => {
    const failed = await scenario([handler]).fail(label, failure);
    expect(failed).toMatchObject({ statuses: ['500'], hasFired: true, balance });
    expect(failed.statements.filter((each) => each.failure).map(labelOf)).toEqual([label]);
    expect(failed.openTransaction).toBeUndefined();
  });

  test('the service gets the injected error, and its retry passes', async () => {
    const errors: string[] = [];
    const retrying: Handler = async (query) => {
      await query(addTen(1)).catch((error: Error) => {
        errors.push(error.message);
        return query(addTen(1));
      });
    };
    const failed = await scenario([retrying]).fail('A UPDATE', { kind: 'error', error: '40P01' });
    expect(failed).toMatchObject({ statuses: ['200'], balance: 10 });
    expect(errors).toEqual(['40P01']);
  });

  test('each statement lists the errors that it could really get', async () => {
    const { statements } = await scenario([readThenWrite]).alone(0);
    expect(statements.map((each) => each.possibleErrors)).toEqual([['57014'], ['40P01']]);
  });

  test('a failure whose statement never comes has not fired', async () => {
    const failed = await scenario([readThenWrite]).fail('A DELETE', { kind: 'cut' });
    expect(failed).toMatchObject({ statuses: ['200'], hasFired: false, balance: 10 });
  });

  test('a leaked transaction is reported, and its locks are released', async () => {
    const leaking: Handler = async (query) => {
      await query('BEGIN');
      await query(addTen(1));
    };
    const { alone } = scenario([leaking, lockThenWrite]);
    expect((await alone(0)).openTransaction).toBe(addTen(1));
    expect(await alone(1)).toMatchObject({ statuses: ['200'], balance: 10 });
  });
});

describe('a BEGIN inside the transaction of a failed request', () => {
  const ignore = (): void => {};

  async function beginThenRollBack(query: Query): Promise<void> {
    await query('BEGIN').catch(ignore);
    await query('ROLLBACK');
  }

  /** Fails the request's write. The request responds 10 ms after `onError` has ended. */
  function failWrite(onError: (query: Query) => Promise<void>) {
    const cluster = new MemoryCluster();
    const handler: Handler = async (query) => {
      try {
        for (const sql of ['BEGIN', addTen(1), 'COMMIT']) await query(sql);
      } catch (error) {
        await onError(query);
        await cluster.sleep(10);
        throw error;
      }
    };
    const request = scenario([handler], undefined, cluster);
    return request.fail('A UPDATE', { kind: 'error', error: '40P01' });
  }

  test('shows a leak if the next borrower sends it before the response', async () => {
    const { openTransaction, order } = await failWrite(
      async (query) => void beginThenRollBack(query),
    );
    expect(openTransaction).toBe(addTen(1));
    expect(order).toEqual(['A BEGIN', 'A UPDATE']);
  });

  test('is no leak if the request waits for it', async () => {
    const { openTransaction, order } = await failWrite(beginThenRollBack);
    expect(openTransaction).toBeUndefined();
    expect(order).toEqual(['A BEGIN', 'A UPDATE', 'A BEGIN', 'A ROLLBACK']);
  });

  test('delays a loop of retries only once', async () => {
    const { statements } = await failWrite(async (query) => {
      for (let attempt = 0; attempt < 10; attempt++) await query('BEGIN').catch(ignore);
      await query('ROLLBACK');
    });
    expect(msBetween(statements, 0, statements.length - 1)).toBeLessThan(500);
  });
});
