import { describe, expect, test } from 'vitest';
import { type Finding, valid } from '../../../core/findings/verdict.ts';
import type { Exchange, WireLog } from '../../../core/model/exchange.ts';
import { traceparentFor } from '../../../sql/tags.ts';
import { deposit, inputOf, logOf, sql, told } from '../action-story.fixture.ts';
import { withWireNotes } from './notes.ts';

type Period = readonly [id: number, fromMs: number, toMs: number, path?: string];

const request = ([action, ms, toMs, path = '/deposits']: Period): Exchange => ({
  ...sql(100 + action, ms, `POST ${path}`, { action, endedNs: toMs * 1e6, result: '201' }),
  protocol: 'http',
  from: 'clients',
  to: 'api-1',
});
const historyOf = (periods: readonly Period[]) =>
  periods.map(([id, fromMs, toMs]) => deposit(id, 'api-1', [fromMs, toMs]));
const mark = (f: string, value: object) =>
  [{ timeNs: 9e9, process: 'phase', type: 'info', f, value }] as const;

/** The history alone would blame the first action. */
function tell(type: string, periods: readonly Period[], statements: readonly Exchange[]): Finding {
  const query = 'SELECT id, sold FROM stock WHERE sold > 1';
  const failure = {
    message: 'expected [], got [{"id":1,"sold":2}]',
    rows: [
      [1, 2],
      [9, 3],
    ],
    query,
  };
  const last =
    type === 'invariant-broken'
      ? mark('invariant', { failure })
      : mark('once', { action: 'deposit' });
  const wire = logOf(...periods.map(request), ...statements);
  const details = { markIndex: 2 * periods.length };
  return told(type, [periods[0]![0]], [...historyOf(periods), last], { wire }, details)!;
}

/** One statement every 10 ms. */
const transaction = (connection: number, ms: number, ...texts: string[]): Exchange[] =>
  ['BEGIN', ...texts, 'COMMIT'].map((text, i) => sql(connection, ms + 10 * i, text));
const read = (id: number) => `SELECT sold FROM stock WHERE id = ${id}`;
const write = (id: number) => `UPDATE stock SET sold = 7 WHERE id = ${id}`;
const sale = (connection: number, ms: number, id: number) =>
  transaction(connection, ms, read(id), write(id));
const statementsIn = ({ interleaving }: Finding) => interleaving!.rows.filter(({ kind }) => !kind);

describe('attribution', () => {
  const both: Period[] = [
    [17, 0, 60, '/wallets/5'],
    [18, 0, 50, '/wallets/6'],
  ];
  test.each([
    ['its id', (id: number) => `INSERT INTO t (id) VALUES (${id})`, undefined],
    [
      'a traceparent',
      (id: number) => `DELETE FROM t /*traceparent='${traceparentFor(id)}'*/`,
      undefined,
    ],
    ['the values of its request, as a guess', (id: number) => write(id - 12), true],
  ])('a whole transaction belongs to an action by %s', (_, text, isGuess) => {
    const statements = [...transaction(1, 1, text(17)), ...transaction(2, 2, text(18))];
    const rows = statementsIn(tell('took-effect-twice', both, statements));
    expect(rows.map((row) => `${row.connection!.at(-1)} ${row.isGuess}`)).toEqual(
      Array(3).fill(`1 ${isGuess}`),
    );
  });

  test('a committed write is not given to a request that was refused', () => {
    const refused = { ...request([18, 0, 50]), result: '422' };
    const wire = logOf(request([17, 0, 60]), refused, ...sale(1, 1, 4));
    expect(statementsIn(told('took-effect-twice', [17], historyOf(both), { wire })!)).toHaveLength(
      4,
    );
  });

  test('a GraphQL request is named by its first field', () => {
    const parameters = ['{"query":"mutation { r: pay(by: \\"card\\") { i…'];
    const wire = logOf({ ...request([17, 0, 60, '/api']), parameters }, ...sale(1, 1, 4));
    const { interleaving } = told('took-effect-twice', [17], historyOf([[17, 0, 60]]), { wire })!;
    expect(interleaving!.rows[0]!.text).toBe('POST /api pay');
  });

  test('statements of another node or time belong to no action', () => {
    const statements = [sql(1, 5, write(5), { from: 'api-2' }), sql(2, 70, write(5))];
    expect(tell('took-effect-twice', both, statements).interleaving).toBeUndefined();
  });

  test("a worker's write is named only if it took effect twice", () => {
    const job = (ms: number, result: string) =>
      sql(1, ms, 'INSERT INTO t VALUES ($1)', { from: 'worker', parameters: ['17'], result });
    const after = (result: string) =>
      tell('took-effect-twice', both, [job(99.5, 'INSERT 1'), job(130, result)]);
    expect(after('INSERT 1').story![1]).toBe('30 ms later worker sent it again.');
    expect(after('INSERT 1').interleaving!.columns[1]).toBe('worker, with the value 17');
    expect(after('INSERT 0').story!.join()).not.toContain('again');
  });
});

describe('a broken invariant', () => {
  const periods: Period[] = [
    [1, 0, 35],
    [2, 2, 40],
    [8, 100, 135],
    [9, 102, 160],
  ];
  const onOtherRow = [...sale(1, 1, 2), ...sale(2, 3, 2)];
  const race = [...onOtherRow, ...sale(1, 101, 1), ...sale(2, 103, 1)];

  test("shows a shared check that only one write followed, and not a joined table's ids", () => {
    const pay = (order: number, payment: number) => [
      `SELECT p.id FROM payment p JOIN orders o ON o.id = p.order_id WHERE o.id = ${order}`,
      `UPDATE payment SET paid = true WHERE id = ${payment}`,
    ];
    const both: Period[] = [
      [8, 0, 70],
      [9, 2, 80],
    ];
    const statements = [
      ...transaction(1, 1, read(1), ...pay(11, 12), write(1)),
      ...transaction(2, 3, read(1), ...pay(12, 11), 'INSERT INTO stock (id, parent) VALUES (5, 1)'),
    ];
    expect(tell('invariant-broken', both, statements).story![1]).toContain(
      "each read stock before deposit 8's write",
    );
  });

  test('shows those who raced on its row, not the action whose id is in the row', () => {
    const { interleaving, story } = tell('invariant-broken', periods, race);
    expect(interleaving!.columns).toEqual(['deposit 8', 'deposit 9']);
    expect(story![1]).toContain("probably each read stock before the other's write");
  });

  test('quotes the row that it shows in the headline', () => {
    expect(tell('invariant-broken', periods, race).summary).toBe(
      'broken: found id=1 and more (a.ts:3)',
    );
    expect(
      tell('invariant-broken', periods, [...sale(1, 101, 9), ...sale(2, 103, 9)]).summary,
    ).toBe('broken: found id=9, sold=3 and more (a.ts:3)');
  });

  test('claims no race if the second read waited for a lock', () => {
    const waiting = sql(2, 113, `${read(1)} FOR UPDATE`, { endedNs: 131.2e6 });
    const second = [sql(2, 103, 'BEGIN'), waiting, sql(2, 140, write(1)), sql(2, 150, 'COMMIT')];
    const { story } = tell('invariant-broken', periods, [...sale(1, 101, 1), ...second]);
    expect(story!.join()).not.toContain('each read');
  });

  test('does not blame a write that was rolled back', () => {
    const undone = [...sale(2, 103, 1).slice(0, -1), sql(2, 140, 'ROLLBACK')];
    const { interleaving } = tell('invariant-broken', periods, [...sale(1, 101, 1), ...undone]);
    expect(interleaving!.columns).toEqual(['deposit 8']);
  });

  test('ranks the race first among 700 statements, and counts those that it leaves out', () => {
    const noise = Array.from({ length: 700 }, (_, i) =>
      sql(
        1 + (i % 2),
        104 + i / 30,
        i % 7 ? `SELECT * FROM t${i}` : `INSERT INTO log VALUES (${i})`,
      ),
    );
    const rows = statementsIn(tell('invariant-broken', periods, [...race, ...noise]));
    const best = rows.toSorted((a, b) => b.relevance! - a.relevance!).slice(0, 6);
    expect(best.map(({ text }) => text)).toEqual([
      read(1),
      read(1),
      write(1),
      write(1),
      'COMMIT',
      'COMMIT',
    ]);
    expect(rows.length).toBeLessThan(250);
    expect(rows.reduce((sum, { omitted = 1 }) => sum + omitted, 0)).toBe(708);
  });
});

test.each([
  [4, ['deposit 17', 'deposit 18']],
  [5, ['deposit 17']],
])('a lost action is shown with another only if that overwrote its row (%d)', (row, columns) => {
  const statements = [...sale(1, 1, 4), ...sale(2, 3, row)];
  const { interleaving } = tell(
    'acknowledged-but-lost',
    [
      [17, 0, 32],
      [18, 2, 40],
    ],
    statements,
  );
  expect(interleaving!.columns).toEqual(columns);
});

describe('an action that took effect twice, after two attempts without a COMMIT', () => {
  const insert = 'INSERT INTO deposits (id) VALUES (17)';
  const statements = [
    ...transaction(1, 1, insert).slice(0, -1),
    ...transaction(2, 101, insert).slice(0, -1),
    ...transaction(3, 201, insert),
    ...transaction(4, 401, insert),
  ];
  const unfoldedInserts = (exchanges: readonly Exchange[]): string[] =>
    statementsIn(tell('took-effect-twice', [[17, 0, 500]], exchanges))
      .filter(({ text, relevance }) => text === insert && relevance! > 1)
      .map(({ connection }) => connection!.at(-1)!);

  test('is explained by the writes that were committed', () => {
    const { story } = tell('took-effect-twice', [[17, 0, 500]], statements);
    expect(story![1]).toBe('0.19 s later api-1 ran the transaction again.');
    expect(unfoldedInserts(statements)).toEqual(['3', '4']);
  });

  test('shows the committed writes if the reply to a COMMIT was lost', () => {
    const commit = statements.findIndex(({ text }) => text === 'COMMIT');
    const withLoss = statements.with(commit, { ...statements[commit]!, isReplyLost: true });
    expect(unfoldedInserts(withLoss)).toEqual(['3', '4']);
  });
});

test('a retry with the id of the action is preferred to an earlier one that is guessed', () => {
  const insert = 'INSERT INTO deposits (id) VALUES ($1)';
  const attempt = (connection: number, ms: number, id: number, commit = {}): Exchange[] => [
    sql(connection, ms, 'BEGIN'),
    sql(connection, ms + 10, insert, { parameters: [String(id)] }),
    sql(connection, ms + 20, 'COMMIT', commit),
  ];
  const statements = [
    ...attempt(1, 1, 17, { isReplyLost: true }),
    // The node is still working on a request that timed out long ago.
    ...attempt(2, 101, 43),
    ...attempt(3, 401, 17),
  ];
  const { story } = tell('took-effect-twice', [[17, 0, 500]], statements);
  expect(story![1]).toBe('0.38 s later api-1 ran the transaction again.');
});

test('the holder of a lock gets a column, and the waiter resumes after its COMMIT', () => {
  const waitedFor = { connection: 2, until: 'COMMIT' };
  const finding = tell(
    'took-effect-twice',
    [
      [17, 0, 9],
      [18, 0, 9],
    ],
    [
      sql(2, 0, write(4), { action: 18 }),
      sql(1, 1, write(4), { action: 17, endedNs: 5e6, waitedFor }),
      sql(2, 5, 'COMMIT', { action: 18, isReplyLost: true, heldNs: 3e6 }),
    ],
  );
  expect(statementsIn(finding)).toMatchObject([
    { column: 1 },
    { column: 0, note: 'waits for deposit 18 (connection 2)' },
    { column: 1, trouble: 'api-1 never got this reply', note: 'held back for 3 ms by dsp' },
    { column: 0, text: 'UPDATE …', note: "resumes after 4 ms, at the other's COMMIT" },
  ]);
});

describe('notes on the log', () => {
  const periods: Period[] = [
    [1, 0, 9],
    [2, 5000, 5009],
  ];
  const reads = [...periods.map(request), sql(1, 1, 'SELECT 1')];
  const unread = [{ from: 'api-1', to: 'db', reason: 'TLS' }];
  test.each<[string, WireLog, string[]]>([
    ['successful POSTs without a write', logOf(...reads), ['nothing-written']],
    ['a late write', logOf(...reads, sql(1, 60_000, write(1))), []],
    ['a service without a database', logOf(...reads.slice(0, 2)), []],
    ['a damaged log', logOf(...reads.slice(1)), []],
    ['an unread link', { ...logOf(...reads), unread }, ['link-not-read']],
    ['a full log', { ...logOf(...reads), fullAtNs: 1e9 }, ['wire-log-full']],
  ])('%s', (_, wire, types) => {
    const result = { checker: 'actions', verdict: valid, summary: '', findings: [] };
    const noted = withWireNotes(result, { ...inputOf(historyOf(periods)), wire });
    expect(noted).toMatchObject({
      verdict: valid,
      findings: types.map((type) => ({ type, kind: 'note' })),
    });
  });
});
