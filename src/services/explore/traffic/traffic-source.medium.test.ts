import { describe, expect, test } from 'vitest';
import type { ExploreSettings } from '../../../core/model/explore.ts';
import { headerOf, type TrafficRequest, type TrafficResponse } from '../../traffic/messages.ts';
import { httpRequest, httpResponse } from '../../traffic/requests.fixture.ts';
import { valuesInResponse } from '../../traffic/response-values.ts';
import { MemoryCluster, type Query } from '../in-memory/cluster.fixture.ts';
import { exploreInMemory } from '../in-memory/exploration.fixture.ts';
import type { EarlyEnd, TrafficInput } from './input.ts';
import { TrafficSource } from './traffic-source.ts';

type Route = (query: Query, wallet: number, session?: string) => Promise<number | void>;

interface TrafficOptions extends Partial<ExploreSettings> {
  readonly password?: string;
  /** Before each request. */
  readonly pauseMs?: number;
  readonly end?: EarlyEnd;
}

const readThenAdd =
  (amount: number): Route =>
  async (query, wallet) => {
    const balance = await query(`SELECT balance FROM wallets WHERE id = ${wallet}`);
    await query(`UPDATE wallets SET balance = ${balance + amount} WHERE id = ${wallet}`);
  };

const addInDatabase =
  (amount: number): Route =>
  async (query, wallet) => {
    await query(`UPDATE wallets SET balance = balance + ${amount} WHERE id = ${wallet}`);
  };

/** It works once for each wallet, like a route that creates a file. */
function onlyOnce(refusal = 409): Route {
  const used = new Set<number>();
  return async (query, wallet) => {
    if (used.has(wallet)) return refusal;
    used.add(wallet);
    return addInDatabase(1)(query, wallet);
  };
}

/**
 * Explores a login, and then `POST /wallets/N/ROUTE` for each `N/ROUTE`. The service keeps its
 * sessions in memory. A path that ends with `/409` was refused in the recording.
 */
function exploreTraffic(
  routes: Record<string, Route>,
  paths: readonly string[],
  { password = 'right', pauseMs = 0, end, ...settings }: TrafficOptions = {},
) {
  const cluster = new MemoryCluster();
  const sessions = new Set<string>();
  let logins = 0;
  const loggedIn = (token: string): TrafficResponse => httpResponse(200, { token });
  const send: TrafficInput['send'] = async (node, request, timeoutMs) => {
    if (request.target === '/login') {
      if (!request.body.includes('right')) return httpResponse(403);
      sessions.add(`liveToken${++logins}`);
      return loggedIn(`liveToken${logins}`);
    }
    if (!sessions.has(headerOf(request, 'x-token')!)) return httpResponse(401);
    const [, , wallet, route] = request.target.split('/');
    const handler = (query: Query) =>
      routes[route!]!(query, Number(wallet), headerOf(request, 'x-token'));
    const { status } = await cluster.serve(node, handler, timeoutMs);
    return status === 'no reply' ? 'broken' : httpResponse(Number(status));
  };
  const recording: [TrafficRequest, TrafficResponse][] = [
    [httpRequest('POST /login', { password }), loggedIn('oldToken1')],
    ...paths.map((path): [TrafficRequest, TrafficResponse] => [
      httpRequest(`POST /wallets/${path.replace('/409', '')}`, undefined, {
        'x-token': 'oldToken1',
      }),
      httpResponse(path.endsWith('/409') ? 409 : 200),
    ]),
  ];
  const input: TrafficInput = {
    count: recording.length,
    lacksCookies: false,
    operations: ['POST /wallets/{id}/close'],
    ignore: [],
    skipped: () => [],
    async play(visitor) {
      for (const [request, response] of recording) {
        const values = valuesInResponse(request.target, response);
        if (pauseMs > 0) await cluster.sleep(pauseMs);
        const step = { request, shape: { status: response.status }, values };
        if (!(await visitor.replay(step))) return 'out-of-time';
      }
      return end;
    },
    send,
    journal: { add() {}, setPlan() {} },
  };
  const service = { actions: {}, onRestart: () => sessions.clear() };
  return exploreInMemory(
    service,
    settings,
    cluster,
    (context, host) => new TrafficSource(context, host, input),
  );
}

const statusesOf = ({ ended }: Awaited<ReturnType<typeof exploreTraffic>>): string[] =>
  ended.traffic!.endpoints.map(({ status, endpoint }) => `${status} ${endpoint}`);

describe('recorded traffic', () => {
  test('a duplicate loses an update, which a restart confirms after a new login', async () => {
    const result = await exploreTraffic({ deposit: readThenAdd(10) }, ['1/deposit'], {
      depth: 'first',
    });
    expect(result.verdict).toBe('invalid (safety)');
    expect(result.found).toEqual(['safety lost-update wallets.balance']);
    expect(result.restarts).toBe(1);
  });

  test('the restart also confirms it if the first request of a session writes more', async () => {
    const greeted = new Set<string | undefined>();
    const deposit: Route = async (query, wallet, session) => {
      if (!greeted.has(session)) await addInDatabase(1)(query, 9);
      greeted.add(session);
      return readThenAdd(10)(query, wallet);
    };
    const result = await exploreTraffic({ deposit }, ['1/deposit'], { depth: 'first' });
    expect(result.verdict).toBe('invalid (safety)');
  });

  test('the correct twin passes, and each endpoint is accounted for', async () => {
    const result = await exploreTraffic({ deposit: addInDatabase(10) }, ['1/deposit', '2/deposit']);
    expect(result.verdict).toBe('valid');
    expect(result.ended.traffic).toMatchObject({ requests: 3, replayed: 3 });
    expect(statusesOf(result)).toEqual([
      'no-change POST /login',
      'tested POST /wallets/*/deposit',
      'not-recorded POST /wallets/*/close',
    ]);
  });

  test('many paths with the same statements are one endpoint, which hides no other', async () => {
    const words = Array.from('abcdefghijklmnopqrst', (letter) => `gift-${letter}`);
    const gifts = Object.fromEntries(words.map((word) => [word, addInDatabase(1)]));
    const paths = [...words, 'bonus'].map((word) => `1/${word}`);
    const result = await exploreTraffic({ ...gifts, bonus: readThenAdd(1) }, paths);
    expect(result.verdict).toBe('invalid (safety)');
    expect(statusesOf(result).filter((status) => status.includes('tested'))).toEqual([
      'tested POST /wallets/*/*',
      'tested POST /wallets/*/bonus',
    ]);
    expect(result.ended.limits!.join()).toContain('such as POST /wallets/*/gift-a');
  });

  test('a request is moved to the row of another endpoint', async () => {
    const routes = { deposit: addInDatabase(10), bonus: readThenAdd(1) };
    const only = ['POST /wallets/*/deposit+POST /wallets/*/bonus'];
    const result = await exploreTraffic(routes, ['1/deposit', '2/bonus'], { only });
    expect(result.verdict).toBe('invalid (safety)');
    expect(result.summary).toMatch(/^POST \/wallets\/\*\/bonus and POST \/wallets\/\*\/deposit /);
  });

  test('a request that was recorded once is raced at its quota', async () => {
    const ask: Route = async (query, wallet) => {
      const balance = await query(`SELECT balance FROM wallets WHERE id = ${wallet}`);
      return balance >= 3 ? 409 : addInDatabase(1)(query, wallet);
    };
    const only = ['POST /wallets/*/ask+at-quota'];
    for (const settings of [{ depth: 'first' } as const, { only }]) {
      const result = await exploreTraffic({ ask }, ['1/ask'], settings);
      expect([result.verdict, result.types]).toEqual(['invalid (safety)', ['both-accepted']]);
      expect(statusesOf(result)).toContain('tested POST /wallets/*/ask');
    }
  });

  test('each request is explored from the rows that it met', async () => {
    const withdrawAll: Route = async (query, wallet) => {
      const balance = await query(`SELECT balance FROM wallets WHERE id = ${wallet}`);
      if (balance === 0) return 409;
      return void (await query(`UPDATE wallets SET balance = 0 WHERE id = ${wallet}`));
    };
    const routes = { deposit: addInDatabase(10), withdrawAll };
    const result = await exploreTraffic(routes, ['1/deposit', '1/withdrawAll']);
    expect(result.found).toContain('safety both-accepted wallets.balance');
  });

  test('an endpoint that cannot be repeated is listed, and does not spoil the others', async () => {
    const routes = { open: onlyOnce(), deposit: addInDatabase(10) };
    const result = await exploreTraffic(routes, ['1/open', '1/deposit']);
    expect(result.verdict).toBe('valid');
    expect(statusesOf(result)).toContain('not-tested POST /wallets/*/open');
  });

  test('so is one that refuses its repetition with the status of a success', async () => {
    const routes = { open: onlyOnce(200), deposit: addInDatabase(10) };
    const result = await exploreTraffic(routes, ['1/open', '1/deposit'], { depth: 'first' });
    expect(statusesOf(result)).toContain('not-tested POST /wallets/*/open');
  });

  test('but the verdict is unknown if most cannot, or if --only names it', async () => {
    const routes = () => ({ open: onlyOnce(), link: onlyOnce(), deposit: addInDatabase(10) });
    const paths = ['1/open', '1/link', '1/deposit'];
    const most = await exploreTraffic(routes(), paths);
    expect([most.verdict, most.summary]).toEqual([
      'unknown (undecided)',
      'only 1 of 3 writing endpoints could be tested',
    ]);
    const only = ['POST /wallets/*/open', 'POST /wallets/*/deposit'];
    expect((await exploreTraffic(routes(), paths, { only })).verdict).toBe('unknown (undecided)');
  });

  test('the verdict is unknown if most writes do not replay', async () => {
    const result = await exploreTraffic({ deposit: addInDatabase(10) }, ['1/deposit'], {
      password: 'old',
    });
    expect(result.verdict).toBe('unknown (undecided)');
    expect(result.summary).toContain('only 0 of 2 recorded writes replay');
    expect(result.summary).toContain('POST /login: it gets 403 instead of 200');
  });
});

describe('traffic that ends early', () => {
  const deposits = (count: number): string[] => Array.from({ length: count }, () => '1/deposit');
  const slow = { depth: 'first', pauseMs: 1000, timeLimitSeconds: 60 } as const;

  test.each([
    ['failed tests', 1, { end: 'tests-failed' }, 'explored only the 2 requests that it had sent'],
    ['the time limit', 100, slow, /stopped the replay after \d+ of 101 requests/],
  ] as const)('after %s shows a bug, and never passes', async (_, count, options, why) => {
    const broken = await exploreTraffic({ deposit: readThenAdd(10) }, deposits(count), options);
    expect(broken.verdict).toBe('invalid (safety)');
    expect(broken.types).toContain('unfinished-check');
    const twin = await exploreTraffic({ deposit: addInDatabase(10) }, deposits(count), options);
    expect(twin.verdict).toMatch(/^unknown/);
    expect(twin.summary).toMatch(why);
  });

  test('traffic that takes most of the time limit is not cut if the rest suffices', async () => {
    const result = await exploreTraffic({ deposit: addInDatabase(10) }, deposits(42), slow);
    expect(result.verdict).toBe('valid');
  });
});

describe('a first pass over recorded traffic', () => {
  const first = { depth: 'first' } as const;
  const deposit = addInDatabase(10);
  const inTransaction =
    (route: Route, lockedWallet?: number): Route =>
    async (query, wallet) => {
      await query('BEGIN');
      await query(`SELECT balance FROM wallets WHERE id = ${lockedWallet ?? wallet} FOR UPDATE`);
      const status = await route(query, wallet);
      await query('COMMIT');
      return status;
    };

  test.each([
    ['invalid (safety)', readThenAdd(0)],
    ['valid', inTransaction(readThenAdd(0))],
  ])('races a handler that saves a row without changing it: %s', async (verdict, sync) => {
    const result = await exploreTraffic({ sync, deposit }, ['1/sync', '2/deposit'], first);
    expect(result.verdict).toBe(verdict);
    expect(statusesOf(result)).toContain('tested POST /wallets/*/sync');
  });

  /** Only one of the wallets 1 and 2 may be opened. */
  const openOne: Route = async (query, wallet) => {
    if ((await query(`SELECT balance FROM wallets WHERE id = ${3 - wallet}`)) > 0) return 409;
    return void (await query(`UPDATE wallets SET balance = 1 WHERE id = ${wallet}`));
  };

  test.each([
    ['invalid (safety)', openOne],
    ['valid', inTransaction(openOne, 9)],
  ])('races a refused request with the write before it: %s', async (verdict, open) => {
    const only = ['POST /wallets/*/open+POST /wallets/*/open [refused]'];
    for (const settings of [first, { only }]) {
      const result = await exploreTraffic({ open }, ['1/open', '2/open/409'], settings);
      expect(result.verdict).toBe(verdict);
      expect(result.ended.coverage.map(({ subject }) => subject)).toContain(only[0]);
    }
  });

  test.each([
    ['invalid (safety)', readThenAdd(1)],
    ['valid', inTransaction(readThenAdd(1))],
  ])('tries another pair after an inconclusive one: %s', async (verdict, route) => {
    // The first pair moves the bonus to wallet 1, where it works only for its probe.
    const once = onlyOnce();
    const bonus: Route = (query, wallet) => (wallet === 1 ? once : route)(query, wallet);
    const only = ['POST /wallets/*/bonus+POST /wallets/*/deposit'];
    const result = await exploreTraffic({ deposit, bonus }, ['1/deposit', '2/bonus'], {
      ...first,
      only,
    });
    expect(result.verdict).toBe(verdict);
    expect(result.ended.coverage).toMatchObject([{ subject: only[0], tried: 1 }]);
  });

  test.each([
    ['invalid (safety)', 200],
    ['valid', 500],
  ])('fails a write that many endpoints share, once: %s', async (verdict, statusAfterError) => {
    const add = inTransaction((query, wallet) =>
      deposit(query, wallet).catch(() => statusAfterError),
    );
    // The read after the swallowed error fails too, so this endpoint would not show the bug.
    const tip = inTransaction(async (query, wallet) => {
      await deposit(query, wallet).catch(() => {});
      await query(`SELECT balance FROM wallets WHERE id = ${wallet}`);
    });
    const routes = { tip, gift: add, refund: add };
    const result = await exploreTraffic(routes, ['1/tip', '2/gift', '3/refund'], first);
    expect(result.verdict).toBe(verdict);
    const failures = result.ended.coverage.filter(({ kind }) => kind === 'failures');
    expect(failures.map(({ tried }) => tried)).toEqual([1, 2, 1]);
  });
});
