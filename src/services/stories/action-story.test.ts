import { describe, expect, test } from 'vitest';
import type { Exchange } from '../../core/model/exchange.ts';
import {
  clockNs,
  deposit,
  fault,
  kill,
  logOf,
  lostReplies,
  sql,
  told,
} from './action-story.fixture.ts';

const own = deposit(17, 'api-1', [100, 112]);
const request = 'Client 17 at api-1: POST /deposits → 201, acknowledged after 12 ms.';
const quiet = 'No fault hit its path while it ran.';
const commit = 'the reply to COMMIT was lost (lost-reply api-1 → db)';

describe('without its calls', () => {
  test('a duplicate names its request and the lost reply on its path', () => {
    const lost = lostReplies([105, 'api-1', 'db', 'COMMIT']);
    const { story, sequence } = told('took-effect-twice', [17], [own, lost])!;
    expect(story).toEqual([request, `On its path while it ran: ${commit}.`]);
    expect(sequence!.map(({ kind, from, to, action }) => [kind, from, to, action])).toEqual([
      ['request', 'client 17', 'api-1', 'deposit 17'],
      ['lost', 'db', 'api-1', undefined],
      ['reply', 'api-1', 'client 17', 'deposit 17'],
    ]);
  });

  test('lost replies that are alike are named once', () => {
    const lost = lostReplies(
      ...[103, 105, 107, 120].map((ms) => [ms, 'api-1', 'db', 'COMMIT'] as const),
    );
    const { story } = told('took-effect-twice', [17], [own, lost, kill('db', 5000)])!;
    expect(story![1]).toBe(`On its path while it ran: ${commit}, 3 times.`);
  });

  test('a duplicate names no fault of another instance, of another client or of an earlier time', () => {
    const lost = lostReplies(
      [90, 'api-1', 'db', 'COMMIT'],
      [105, 'api-2', 'db', 'COMMIT'],
      [106, 'clients', 'api-1', 'POST /deposits'],
    );
    const { story } = told('took-effect-twice', [17], [own, lost, kill('api-2', 101)])!;
    expect(story).toEqual([request, quiet]);
  });

  test.each([
    ['api-1', true],
    ['api-2', false],
  ])('another request in flight at %s puts the lost reply in doubt: %s', (node, isInDoubt) => {
    const rows = [own, deposit(18, node, [103, 108]), lostReplies([105, 'api-1', 'db', 'COMMIT'])];
    const { story } = told('took-effect-twice', [17], rows)!;
    expect(story!.join().includes('1 other request was in flight at api-1')).toBe(isInDoubt);
  });

  test('a duplicate names the fault that hit a worker after the reply', () => {
    const { story } = told('took-effect-twice', [17], [own, kill('worker', 150)])!;
    expect(story![1]).toBe(`${quiet} First on its path afterwards: kill of worker, 38 ms later.`);
  });

  test('a lost action names the first fault of its node afterwards, also behind lost replies', () => {
    const lost = lostReplies([115, 'api-1', 'db', 'SELECT 1'], [120, 'api-1', 'db', 'COMMIT']);
    const rows = [own, lost, kill('api-2', 113), kill('api-1', 200), kill('db', 300)];
    expect(told('acknowledged-but-lost', [17], rows)!.story!.slice(1).join(' ')).toBe(
      `${quiet} First on its path afterwards: ${commit}, 8 ms later; kill of api-1, 88 ms later.`,
    );
  });

  test('a rolling restart counts from the signal to its own node', () => {
    const at = (ms: number) => ({ signal: 'SIGTERM', atNs: clockNs(ms), tookMs: 5, listenedMs: 0 });
    const roll = fault('restart', 50, 900, { shutdowns: { 'api-2': at(50), 'api-1': at(130) } });
    expect(told('acknowledged-but-lost', [17], [own, roll])!.story![1]).toBe(
      `${quiet} First on its path afterwards: restart of api-1 (SIGTERM), 18 ms later.`,
    );
  });

  test('a refused action does not name later faults', () => {
    const refused = deposit(17, 'api-1', [100, 112], ['POST /deposits → 409'], 'fail');
    expect(told('refused-but-took-effect', [17], [refused, kill('db', 200)])!.story).toEqual([
      'Client 17 at api-1: POST /deposits → 409, refused after 12 ms.',
      quiet,
    ]);
  });

  test('a request that was sent twice names both nodes', () => {
    const lines = ['POST /deposits → 201', 'again at once at api-2: POST /deposits → 200'];
    const rows = [deposit(17, 'api-1', [100, 112], lines), fault('duplicate-request', 0, 500)];
    const { story, sequence } = told('took-effect-twice', [17], rows)!;
    expect(story).toEqual([
      request,
      'duplicate-request sent it again at once, to api-2: POST /deposits → 200.',
      'No other fault hit its path while it ran.',
    ]);
    expect(sequence!.map(({ to }) => to)).toEqual(['api-1', 'api-2', 'client 17', 'client 17']);
  });

  test.each([
    [110, 'and deposit 18 at api-2 (POST /deposits → 201) ran at the same time, for 2 ms.'],
    [115, 'had ended 3 ms before deposit 18 at api-2 (POST /deposits → 201) began.'],
  ])('a broken invariant says whether its actions overlapped (%d)', (fromMs, rest) => {
    const rows = [own, deposit(18, 'api-2', [fromMs, 120])];
    expect(told('invariant-broken', [18, 17], rows)!.story).toEqual([
      `deposit 17 at api-1 (POST /deposits → 201) ${rest}`,
      'No fault hit their path while they ran.',
    ]);
  });

  test('a broken invariant also counts the actions on its key that a fault cut off', () => {
    const cutOff = (id: number, request = 'POST /deposits') =>
      deposit(id, 'api-1', [10 * id, 10 * id + 5], [`${request} → 500`], 'info');
    const pair = [own, deposit(18, 'api-2', [110, 120])];
    const doubt = (...others: (typeof own)[]) =>
      told('invariant-broken', [18, 17], [...pair, ...others])!.story![2];
    expect(doubt(cutOff(20), cutOff(21))).toMatch(
      /^dsp cannot tell .*: 2 other actions on key 3 have an unknown outcome, from deposit 20 on\./,
    );
    expect(doubt(cutOff(20))).toContain('deposit 20 on key 3 has an unknown outcome');
    expect(doubt(cutOff(20, 'GET /deposits'))).toBeUndefined();
  });

  describe('among many actions', () => {
    const ids = [17, 18, 19, 20, 21, 22, 23, 24];
    const all = ids.map((id, at) => deposit(id, 'api-1', [100 + 1000 * at, 112 + 1000 * at]));
    const lost = (request: string, count: number) =>
      ids.slice(0, count).map((_, at) => [105 + 1000 * at, 'api-1', 'db', request] as const);
    const story = (type: string, found: number[], ...faults: (typeof all)[number][]) => {
      const value = { action: 'deposit', ids: found };
      const mark = { timeNs: 10e9, process: 'phase', type: 'info', f: 'once', value } as const;
      return told(type, [17], [...all, ...faults, [mark]])!
        .story!.slice(1)
        .join(' ');
    };

    test('the fault that only the failed ones met is named alone', () => {
      const faults = lostReplies(...lost('INSERT', 8), ...lost('COMMIT', 3));
      expect(story('took-effect-twice', [...ids, 17, 18, 19], faults)).toBe(
        `While it ran: ${commit}. Of 3 actions with this violation, 100 % met such a fault; of the others, 0 %.`,
      );
    });

    test('a fault that all met, or too few failures, allow no such claim', () => {
      const always = lostReplies(...lost('COMMIT', 8));
      const twice = lostReplies(...lost('COMMIT', 2));
      expect(story('took-effect-twice', [...ids, 17, 18, 19], always)).toMatch(/^On its path/);
      expect(story('took-effect-twice', [...ids, 17, 18], twice)).toMatch(/^On its path/);
    });

    const paused = fault('pause', 2100, 2150, { after: { db: 'paused' } });

    test('a later fault of another instance counts, beside one that coincides', () => {
      expect(story('took-effect-twice', [...ids, 17, 18, 19], kill('api-2', 2200), paused)).toMatch(
        /^2 s later: pause of db\. .* within 2.5 s; .* 2.1 s later: kill of api-2 \(100 % and 0 %/,
      );
    });

    test('a fault that began long after them does not explain a broken invariant', () => {
      const value = { name: 'unique', failure: { message: '', rows: [[17], [18], [19]] } };
      const mark = { timeNs: 0, process: 'phase', type: 'info', f: 'invariant', value } as const;
      const sentence = (faults: typeof paused) =>
        told('invariant-broken', [17], [[mark], ...all, faults], {}, { markIndex: 0 })!.story![1];
      expect(sentence(kill('db', 2200))).toMatch(/^No fault hit its path/);
      expect(sentence(lostReplies(...lost('COMMIT', 3)))).toContain('100 % met such a fault;');
    });

    test('for a loss, the end of a process comes first', () => {
      expect(story('acknowledged-but-lost', ids.slice(3), kill('api-2', 2200), paused)).toMatch(
        /^2.1 s later: kill of api-2\. /,
      );
    });

    test('among three kinds of fault, the comparison asks for a run with one', () => {
      const faults = [kill('api-2', 2200), paused, lostReplies(...lost('INSERT', 8))];
      expect(story('acknowledged-but-lost', ids.slice(3), ...faults)).toMatch(
        /one nemesis at a time\.$/,
      );
    });
  });

  test('other findings, and invariants that name no action, are left alone', () => {
    expect(told('lost-element', [17], [own])).toBeUndefined();
    expect(told('invariant-broken', [], [own])).toBeUndefined();
  });
});

const call = (text: string, ms: number, line: number, more = {}): Exchange =>
  sql(1, ms, text, { action: 17, frames: [`server.js:${line}`], endedNs: (ms + 1) * 1e6, ...more });

describe('with its calls', () => {
  const retried = (more = {}): Exchange[] => [
    call('BEGIN', 101, 40),
    call('COMMIT', 103, 42, { isReplyLost: true, ...more }),
    call('BEGIN', 107, 40),
    call('COMMIT', 109, 42),
  ];
  const again = '3 ms later api-1 ran the transaction again (server.js:40).';

  test('a duplicate names the lost reply and the line that ran the transaction again', () => {
    const rows = [own, lostReplies([104, 'api-1', 'db', 'COMMIT'])];
    expect(told('took-effect-twice', [17], rows, { wire: logOf(...retried()) })!.story).toEqual([
      'api-1 sent COMMIT to db, and the reply was lost (lost-reply api-1 → db).',
      again,
      request,
    ]);
  });

  test('a reset of the simulator is its fault too', () => {
    const injected = { slowShare: 0, resets: [{ atNs: 104e6, from: 'api-1', to: 'db' }] };
    expect(
      told('took-effect-twice', [17], [own], { wire: logOf(...retried()), injected })!.story![0],
    ).toBe(
      'api-1 sent COMMIT to db, and the reply was lost (the simulator reset the connection api-1 → db).',
    );
  });

  test('a request without a response has no lost reply', () => {
    const calls = retried({ result: undefined, endedNs: undefined });
    expect(told('took-effect-twice', [17], [own], { wire: logOf(...calls) })!.story![0]).toBe(
      'api-1 sent COMMIT to db, and db did not reply.',
    );
  });

  test('a reply that another action lost is not named', () => {
    const rows = [own, lostReplies([105, 'api-1', 'db', 'COMMIT'])];
    const calls = [call('BEGIN', 101, 40), call('COMMIT', 109, 42)];
    expect(told('assertion-failed', [17], rows, { wire: logOf(...calls) })!.story).toEqual([
      request,
      quiet,
    ]);
  });

  test('of many calls, those around the lost reply are drawn', () => {
    const reads = Array.from({ length: 50 }, (_, i) =>
      call('SELECT 1', 100 + i / 100, 30, { endedNs: undefined }),
    );
    const { sequence } = told('took-effect-twice', [17], [own], {
      wire: logOf(...reads, ...retried()),
    })!;
    expect(sequence!.length).toBeLessThan(17);
    expect(sequence!.find(({ kind }) => kind === 'note')!.text).toMatch(/^4\d more steps/);
    expect(sequence!.filter(({ stressed }) => stressed).map(({ kind }) => kind)).toEqual([
      'request',
      'lost',
      'request',
    ]);
  });
});
