/** Whole explorations of a small in-memory service, on a virtual clock, up to their verdicts. */
import { describe, expect, test } from 'vitest';
import { coveredByPolicy } from '../../core/model/explore.ts';
import { api1, api2, MemoryCluster, type Query } from './in-memory/cluster.fixture.ts';
import { exploreInMemory, type MemoryService } from './in-memory/exploration.fixture.ts';
import {
  addTen,
  inTransaction,
  lockThenWrite,
  readThenWrite,
  selectBalance,
} from './in-memory/wallets.fixture.ts';

const lostUpdate = 'deposit and deposit both succeeded, but one update of wallets.balance was lost';
const races = { only: ['deposit+deposit'] };
const failures = { only: ['deposit'] };

const atomicDeposit = async (query: Query, id: number): Promise<void> =>
  void (await query(addTen(id)));

describe('races', () => {
  test('a lost update is found, and confirmed after a restart', async () => {
    const explored = await exploreInMemory({ actions: { deposit: readThenWrite } });
    expect(explored).toMatchObject({
      verdict: 'invalid (safety)',
      summary: lostUpdate,
      types: ['lost-update'],
      announced: [lostUpdate],
      restarts: 1,
    });
    const { observed } = explored.trials.find(({ isRepetition }) => isRepetition)!;
    expect(observed.statements.map(({ actor, text }) => `${actor} ${text}`)).toEqual([
      '0 SELECT balance FROM wallets WHERE id = 7',
      '1 SELECT balance FROM wallets WHERE id = 7',
      '1 UPDATE wallets SET balance = 10 WHERE id = 7',
      '0 UPDATE wallets SET balance = 10 WHERE id = 7',
    ]);
  });

  test('its fixed twin passes all trials', async () => {
    const explored = await exploreInMemory({ actions: { deposit: lockThenWrite } });
    expect(explored).toMatchObject({ verdict: 'valid', types: [], announced: [], restarts: 0 });
    const { coverage } = explored.ended;
    expect(coverage.map(({ subject }) => subject)).toEqual(['deposit+deposit', 'deposit']);
    for (const { tried, planned } of coverage) expect(tried).toBe(planned);
  });

  test.each([1, 2])('with --preemptions %i, races have that many switches', async (preemptions) => {
    const service = { actions: { deposit: readThenWrite } };
    const { trials } = await exploreInMemory(service, { ...races, preemptions });
    const switches = trials.map(({ disturbance }) =>
      disturbance.kind === 'race' ? disturbance.switches.length : 0,
    );
    expect(Math.max(...switches)).toBe(preemptions);
  });

  test('a transaction without the lock does not fix it', async () => {
    const deposit = (query: Query, id: number) =>
      inTransaction(query, () => readThenWrite(query, id));
    expect((await exploreInMemory({ actions: { deposit } }, races)).summary).toBe(lostUpdate);
  });

  test('a check that two requests both pass is found', async () => {
    const claim = async (query: Query, id: number): Promise<number> => {
      if ((await query(selectBalance(id))) > 0) return 409;
      await query(addTen(id));
      return 201;
    };
    const { types } = await exploreInMemory({ actions: { claim } }, { only: ['claim+claim'] });
    expect(types).toEqual(['both-accepted']);
  });

  test.each([
    ['without a lock', readThenWrite, 'invalid (safety)'],
    ['with a lock', lockThenWrite, 'valid'],
  ])('work just after the response is raced: %s', async (_, work, verdict) => {
    const deposit = async (query: Query, id: number): Promise<number> => {
      await query(selectBalance(id + 100));
      void work(query, id);
      return 202;
    };
    const explored = await exploreInMemory({ actions: { deposit } }, races);
    expect(explored.verdict).toBe(verdict);
    expect(explored.trials.length).toBeGreaterThan(0);
  });

  test('a lost update is found although a timer sends the same query', async () => {
    const cluster = new MemoryCluster();
    const timerQuery = cluster.connect(api1);
    void (async () => {
      for (let id = 1000; ; id++)
        await timerQuery(selectBalance(id)).then(() => cluster.sleep(100));
    })();
    const explored = await exploreInMemory({ actions: { deposit: readThenWrite } }, races, cluster);
    expect(explored.summary).toBe(lostUpdate);
  });

  test('the same service gives the same trials each time', async () => {
    const run = () => exploreInMemory({ actions: { deposit: readThenWrite } });
    expect(await run()).toEqual(await run());
  });
});

describe('failures', () => {
  const retrying = (shouldRetry: (error: Error) => boolean): MemoryService => ({
    actions: {
      async deposit(query, id) {
        try {
          await query(addTen(id));
        } catch (error) {
          if (!shouldRetry(error as Error)) throw error;
          await query(addTen(id));
        }
      },
    },
  });

  test('a retry after a lost reply applies twice', async () => {
    const service = retrying(() => true);
    expect(await exploreInMemory(service, failures)).toMatchObject({
      verdict: 'invalid (safety)',
      summary: 'deposit took effect twice after a lost reply to UPDATE wallets',
    });
  });

  test('a retry that comes long after the response applies twice too', async () => {
    const cluster = new MemoryCluster();
    const deposit = async (query: Query, id: number): Promise<void> => {
      const retryLater = () => void cluster.sleep(200).then(() => query(addTen(id)));
      await query(addTen(id)).catch(retryLater);
    };
    const { types } = await exploreInMemory({ actions: { deposit } }, failures, cluster);
    expect(types).toEqual(['applied-twice']);
  });

  test('a retry only after a deadlock passes', async () => {
    const service = retrying(({ message }) => message === '40P01');
    const { verdict, trials } = await exploreInMemory(service, failures);
    expect(verdict).toBe('valid');
    expect(trials.map(({ disturbance }) => disturbance.kind)).toEqual([
      'lost-reply',
      'lost-reply',
      'error',
      'cut',
    ]);
  });

  test('a swallowed error is an acknowledged write that is lost', async () => {
    const deposit = (query: Query, id: number) => atomicDeposit(query, id).catch(() => 200);
    const { types } = await exploreInMemory({ actions: { deposit } }, failures);
    expect(types).toEqual(['acknowledged-but-lost']);
  });

  test('half a change after an error is a violation, which a restart confirms', async () => {
    const deposit = async (query: Query, id: number): Promise<void> => {
      await query(addTen(id));
      await query(addTen(id + 100));
    };
    const explored = await exploreInMemory({ actions: { deposit } }, failures);
    expect(explored).toMatchObject({ verdict: 'invalid (safety)', restarts: 1 });
    expect(new Set(explored.types)).toEqual(new Set(['partial']));
  });
});

describe('crashes', () => {
  const crash = 'api-1 exited with exit code 1';

  test('a single crash does not pass, in whichever execution it happens', async () => {
    let executions = 0;
    const exploreWithCrashAt = (crashing: number) => {
      executions = 0;
      const takeCrash = () => (++executions === crashing ? crash : undefined);
      return exploreInMemory({ actions: { deposit: atomicDeposit }, takeCrash });
    };
    expect((await exploreWithCrashAt(0)).verdict).toBe('valid');
    const total = executions;
    for (let crashing = 1; crashing <= total; crashing++) {
      const { verdict, summary } = await exploreWithCrashAt(crashing);
      expect([crashing, verdict]).toEqual([crashing, 'unknown (undecided)']);
      expect(summary).toContain(crash);
    }
  });

  test.each([
    ['breaks an invariant', false, 'invalid (safety)'],
    ['keeps the invariants', true, 'valid'],
  ])('a crash that the restart policy covers and that %s', async (_, isAtomic, verdict) => {
    const cluster = new MemoryCluster();
    let exit: string | undefined;
    let lastId = 0;
    async function deposit(query: Query, id: number): Promise<void> {
      lastId = id;
      const addToBoth = () => query(addTen(id)).then(() => query(addTen(id + 100)));
      try {
        await (isAtomic ? inTransaction(query, addToBoth) : addToBoth());
      } catch (error) {
        exit = crash + coveredByPolicy;
        throw error;
      }
    }
    function takeCrash(): string | undefined {
      const taken = exit;
      exit = undefined;
      return taken;
    }
    function inspect(): Record<string, string> {
      const { database } = cluster;
      const areEqual = database.balanceOf(lastId) === database.balanceOf(lastId + 100);
      return areEqual ? {} : { 'both are equal': 'fails: they differ' };
    }
    const service = { actions: { deposit }, takeCrash, inspect };
    expect((await exploreInMemory(service, failures, cluster)).verdict).toBe(verdict);
  });
});

describe('inconclusive results', () => {
  test('serial runs that differ prove nothing', async () => {
    let calls = 0;
    const deposit = async (query: Query, id: number): Promise<void> =>
      void (await query(`UPDATE wallets SET balance = ${++calls} WHERE id = ${id}`));
    const explored = await exploreInMemory({ actions: { deposit } }, races);
    expect(explored).toMatchObject({ verdict: 'unknown (undecided)', trials: [] });
    expect(explored.summary).toContain(
      'two serial runs of deposit+deposit differ in wallets.balance',
    );
  });

  test('a failure that changes the service for good keeps its evidence', async () => {
    let isBroken = false;
    const deposit = async (query: Query, id: number): Promise<void> => {
      await query(addTen(id)).catch(() => (isBroken = true));
      if (isBroken) await query(addTen(id));
    };
    const explored = await exploreInMemory({ actions: { deposit } }, failures);
    expect(explored.verdict).toBe('unknown (undecided)');
    expect(explored.trials).toMatchObject([{ isViolation: true }]);
    expect(explored.types).toContain('not-repeated');
  });

  test('a violation that a restart removes is not reported', async () => {
    let locks = false;
    const explored = await exploreInMemory(
      {
        actions: {
          async deposit(query, id) {
            const balance = await query(selectBalance(id));
            const value = locks ? 'balance + 10' : balance + 10;
            await query(`UPDATE wallets SET balance = ${value} WHERE id = ${id}`);
          },
        },
        onRestart: () => (locks = true),
      },
      races,
    );
    expect(explored).toMatchObject({ verdict: 'unknown (undecided)', announced: [], restarts: 1 });
    expect(explored.types).toContain('not-repeated');
  });

  test('a column that a timer writes is not compared, and the result says so', async () => {
    const cluster = new MemoryCluster();
    const timerQuery = cluster.connect(api2);
    void (async () => {
      for (;;) await timerQuery(addTen(99)).then(() => cluster.sleep(100));
    })();
    const explored = await exploreInMemory({ actions: { deposit: readThenWrite } }, {}, cluster);
    expect(explored.ended.restless).toEqual(['wallets.balance']);
    expect(explored.verdict).toBe('unknown (undecided)');
    expect(explored.types).toEqual(['not-compared', 'tables-left-out']);
  });

  test('work that never ends after the response needs explore.settled', async () => {
    const cluster = new MemoryCluster();
    let requests = 0;
    const deposit = async (query: Query, id: number): Promise<number> => {
      const request = ++requests;
      const isLatest = () => request === requests;
      void (async () => {
        while (await cluster.sleep(200).then(isLatest)) await query(addTen(id)).catch(() => {});
      })();
      return 202;
    };
    const settings = { ...races, timeLimitSeconds: 60 };
    const explored = await exploreInMemory({ actions: { deposit } }, settings, cluster);
    expect(explored.verdict).toMatch(/^unknown/);
    expect(explored.types).toContain('background-work');
  });

  test('a service that writes nothing does not pass', async () => {
    const view = async (query: Query, id: number) => void (await query(selectBalance(id)));
    expect((await exploreInMemory({ actions: { view } })).verdict).toBe('unknown (vacuous)');
  });
});

describe('coverage', () => {
  const view = async (query: Query, id: number) => void (await query(selectBalance(id)));

  test('an action that writes nothing is named, unless it is declared read-only', async () => {
    const actions = { deposit: atomicDeposit, view };
    const explored = await exploreInMemory({ actions });
    expect(explored.verdict).toBe('unknown (vacuous)');
    expect(explored.summary).toContain(
      'view was not tested: POST /view gets 200, but changes nothing',
    );
    expect((await exploreInMemory({ actions, readOnly: ['view'] })).verdict).toBe('valid');
  });

  test('a reading action is failed and raced', async () => {
    const { ended } = await exploreInMemory({
      actions: { deposit: lockThenWrite, view },
      readOnly: ['view'],
    });
    const tried = ended.coverage.filter((each) => each.tried > 0).map(({ subject }) => subject);
    expect(tried).toEqual(['deposit+deposit', 'deposit', 'view', 'deposit+view']);
  });

  test('each subject without a trial has its reason', async () => {
    const { ended } = await exploreInMemory({ actions: { deposit: atomicDeposit } }, races);
    expect(ended.untested).toEqual([
      { subject: 'deposit+deposit', why: expect.stringContaining('nothing to interleave') },
      { subject: 'deposit', why: 'left out by --only' },
    ]);
    expect(ended.limits).toContain('races between instances, because only one runs');
    expect(ended.gaps).toContain('races between instances, because only one runs');
    expect(ended.gaps).not.toContain('three requests at once');
  });

  test('an empty shard says that it tried nothing', async () => {
    const settings = { ...races, shard: { index: 1, count: 2 } };
    const { summary, ended } = await exploreInMemory(
      { actions: { deposit: readThenWrite } },
      settings,
    );
    expect(summary).toContain('tried nothing');
    expect(ended.untested).toContainEqual({ subject: 'deposit+deposit', why: 'in another shard' });
  });

  test('the warm-up is repeated and kept for a service that needs what it created', async () => {
    let hasCreated = true;
    const deposit = async (query: Query, id: number): Promise<number | void> => {
      if (!hasCreated) await query(addTen(99));
      hasCreated = true;
      return (await query(selectBalance(99))) > 0 ? atomicDeposit(query, id) : 500;
    };
    const { verdict, ended } = await exploreInMemory({
      actions: { deposit },
      onRestart: () => (hasCreated = false),
    });
    expect(verdict).toBe('valid');
    expect(ended.limits!.join()).toContain('the warm-up had to be kept');
  });
});

describe('limits', () => {
  test('the time limit leaves trials untried, and the result unknown', async () => {
    const exploreSlowly = (settings: { timeLimitSeconds?: number }) => {
      const cluster = new MemoryCluster();
      const deposit = (query: Query, id: number) =>
        cluster.sleep(1000).then(() => lockThenWrite(query, id));
      return exploreInMemory({ actions: { deposit } }, { ...failures, ...settings }, cluster);
    };
    const whole = await exploreSlowly({});
    const limited = await exploreSlowly({ timeLimitSeconds: whole.ended.seconds / 2 });
    expect(whole.verdict).toBe('valid');
    expect(limited).toMatchObject({ verdict: 'unknown (budget)', types: ['trials-left'] });
    expect(limited.trials.length).toBeGreaterThan(0);
    expect(limited.trials.length).toBeLessThan(whole.trials.length);
  });

  test('a time limit that ends before the survey says so', async () => {
    const service = { actions: { deposit: lockThenWrite, bonus: atomicDeposit } };
    const explored = await exploreInMemory(service, { timeLimitSeconds: 0.1 });
    expect(explored).toMatchObject({ verdict: 'unknown (budget)', trials: [] });
    expect(explored.summary).toContain('0.1 s ran out before the trials were planned');
  });

  test('an interrupted exploration records what is left', async () => {
    const cluster = new MemoryCluster();
    const deposit = (query: Query, id: number) =>
      atomicDeposit(query, id).catch(() => cluster.interruption.abort());
    const explored = await exploreInMemory({ actions: { deposit } }, failures, cluster);
    expect(explored).toMatchObject({
      verdict: 'unknown (undecided)',
      types: ['interrupted', 'trials-left'],
    });
  });

  test('the shards together run each subject once, and find the bug', async () => {
    const buggy = { actions: { deposit: readThenWrite, bonus: atomicDeposit } };
    const whole = await exploreInMemory(buggy);
    const shards = await Promise.all(
      [1, 2].map((index) => exploreInMemory(buggy, { shard: { index, count: 2 } })),
    );
    const bySubject = (coverage: typeof whole.ended.coverage) =>
      coverage.toSorted((a, b) => a.subject.localeCompare(b.subject));
    expect(bySubject(shards.flatMap(({ ended }) => ended.coverage))).toEqual(
      bySubject(whole.ended.coverage),
    );
    for (const { trials } of shards) expect(trials.length).toBeGreaterThan(0);
    expect(shards.flatMap(({ announced }) => announced)).toContain(lostUpdate);
  });
});
