import { describe, expect, test } from 'vitest';
import { role } from '../../../../test/support/shop-roles.ts';
import type { ActionLog, PerformedAction } from '../../../core/history/performed-actions.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { topologyOf } from '../../../core/model/topology.ts';
import { Commits } from './commits.ts';
import { ActionInputs } from './inputs.ts';
import { LeaseWatch } from './lease-watch.ts';
import { ReadSources } from './read-sources.ts';
import { SeenRequests } from './requests.ts';
import type { TableSchema } from './items.ts';
import { TableUses } from './table-use.ts';
import { EffectTraffic } from './traffic.ts';

let nowNs = 0;

/** `line` is `REQUEST → result`. Each exchange follows the previous one. */
function exchangeOf(line: string, more: Partial<Exchange> = {}): Exchange {
  const [text = '', result] = line.split(' → ');
  const protocol = /^(POST|GET) \//.test(text)
    ? 'http'
    : /^(SET|DEL|RPUSH) /.test(text)
      ? 'redis'
      : 'postgresql';
  nowNs += 10;
  const times = { arrivedNs: nowNs, endedNs: nowNs + 1 };
  const route = { from: 'api-1', to: 'db', connection: 1 };
  return { protocol, text, parameters: [], ...route, ...times, ...(result && { result }), ...more };
}

describe('the use of a table', () => {
  const jobs: TableSchema = {
    id: 'jobs',
    names: ['jobs'],
    key: 'id',
    references: new Map(),
    defaults: new Map([['state', "'new'::text"]]),
  };
  function usesAfter(...lines: string[]): TableUses {
    const uses = new TableUses();
    for (const line of lines) uses.note(exchangeOf(line), () => true);
    return uses;
  }

  test.each([
    ["SELECT id FROM jobs WHERE state = 'new' → no rows", true],
    ['SELECT id FROM jobs FOR UPDATE SKIP LOCKED → id=1', true],
    ['SELECT id FROM jobs WHERE id = 17 → no rows', false],
  ])('%s makes it a queue: %s', (line, isQueue) => {
    expect(usesAfter(line).traitsOf(jobs)).toEqual(isQueue ? { isQueue } : {});
  });

  test.each([
    ["state = 'new'", false],
    ["state = 'new' OR state = 'running'", true],
    ["state <> 'done'", true],
    ['owner IS NULL', false],
  ])('a poll for %s finds a running job: %s', (condition, isSought) => {
    const uses = usesAfter(`SELECT id FROM jobs WHERE ${condition} → no rows`);
    expect(uses.isSought(jobs, 'state', "'running'")).toBe(isSought);
  });

  test('rows pass through their default and what the calm step writes', () => {
    const uses = usesAfter("UPDATE jobs SET state = 'running' WHERE id = 17 → UPDATE 1");
    const states = ["'new'", "'running'", "'failed'"];
    expect(states.map((state) => uses.isPassing(jobs, 'state', state))).toEqual([
      true,
      true,
      false,
    ]);
    expect(usesAfter().isPassing(jobs, 'state', "'new'")).toBe(false);
  });
});

describe('a lease', () => {
  const take = 'SET lock:3 t NX PX 100 → OK';
  const read = 'SELECT n FROM t WHERE id = 3 → n=1';
  const blind = (n: number): string => `UPDATE t SET n = ${n} WHERE id = 3 → UPDATE 1`;

  /** A line that starts with `2 ` is sent by a second node. */
  function overwritesIn(write: (n: number) => string, lines: readonly string[]): string[] {
    const watch = new LeaseWatch();
    const commits = new Commits();
    const send = (line: string): void => {
      const exchange = exchangeOf(
        line.replace(/^2 /, ''),
        line.startsWith('2 ') ? { from: 'api-2' } : {},
      );
      if (exchange.protocol === 'redis') watch.noteCommand(exchange);
      else commits.note(exchange, [watch.noteStatement(exchange) ?? []].flat());
    };
    for (let n = 0; n < 20; n++) [take, read, write(n), 'DEL lock:3 → 1'].forEach(send);
    watch.isCalm = false;
    lines.forEach(send);
    return watch.take().map(({ column, writes }) => `${column} ${writes[1]!.node}`);
  }
  const overtaken = (write: (n: number) => string): string[] =>
    overwritesIn(write, [take, read, `2 ${take}`, `2 ${read}`, `2 ${write(7)}`, write(8)]);

  test('an old holder overwrites its successor', () => {
    expect(overtaken(blind)).toEqual(['t.n api-1']);
  });

  test.each([
    'UPDATE t SET n = n + _ WHERE id = 3 → UPDATE 1',
    'UPDATE t SET n = _ WHERE id = 3 AND n = 1 → UPDATE 1',
    'UPDATE t SET name = _ WHERE id = 3 → UPDATE 1',
  ])('%s loses nothing', (line) => {
    expect(overtaken((n) => line.replace('_', String(n)))).toEqual([]);
  });

  test('two holders on one node overwrite each other, but a repeated write does not', () => {
    expect(overwritesIn(blind, [take, take, read, read, blind(7), blind(8)])).toEqual([
      't.n api-1',
    ]);
    expect(overwritesIn(blind, [take, read, blind(7), blind(7)])).toEqual([]);
  });

  test('a holder that reads again, or rolls back, overwrites nothing', () => {
    const successor = [take, read, `2 ${take}`, `2 ${read}`, `2 ${blind(7)}`];
    expect(overwritesIn(blind, [...successor, read, blind(8)])).toEqual([]);
    expect(
      overwritesIn(blind, [...successor, 'BEGIN → BEGIN', blind(8), 'ROLLBACK → ROLLBACK']),
    ).toEqual([]);
  });
});

test('keeps calls that may write and pushes to queues, and notes a request that was cut', () => {
  const requests = new SeenRequests();
  for (const line of ['POST /v1/orders/17/pay → 201', 'GET /orders → 200'])
    requests.addCall(exchangeOf(line), 'bank');
  for (const line of ['SET order:17 x → OK', 'RPUSH placed 17 18 … → 50'])
    requests.addMessage(exchangeOf(line), 'redis');
  expect(requests.collections.map(({ location, traits }) => [location.label, traits])).toEqual([
    ['POST /v1/orders/_/pay', {}],
    ['placed', { isPartial: true }],
  ]);
});

const addition = 'UPDATE t SET n = n + 17 WHERE id = 3 → UPDATE 1';

test.each([
  [[addition], ['accepted 17']],
  [['BEGIN → BEGIN', addition, 'COMMIT → COMMIT'], ['accepted 17']],
  [['BEGIN → BEGIN', addition, 'COMMIT'], ['unconfirmed 17']],
  [['BEGIN → BEGIN', addition, 'ROLLBACK TO s → ROLLBACK', 'COMMIT → COMMIT'], ['unconfirmed 17']],
  [['BEGIN → BEGIN', addition, 'COMMIT → ROLLBACK'], []],
  [['BEGIN → BEGIN', addition], []],
  [['COMMIT → OK', addition], []],
  [['UPDATE t SET n = 17 WHERE id = 3 → UPDATE 1'], []],
  [['UPDATE t SET tries = tries + 1 WHERE id = 17 → UPDATE 1'], ['accepted 1']],
])('%j adds to a sum: %j', (lines, expected) => {
  const requests = new SeenRequests();
  const commits = new Commits();
  for (const exchange of lines.map((line) => exchangeOf(line)))
    commits.note(exchange, [requests.addUpdate(exchange, 'db') ?? []].flat());
  const items = requests.collections.flatMap((each) => each.items);
  const outcomes = items.map(({ request, tokens }) => `${request!.outcome} ${tokens[0]!.value}`);
  expect(outcomes).toEqual(expected);
});

test('an action has twins if equal requests with a lower and a higher id are complete', () => {
  const inputs = new ActionInputs();
  const actions = [11, 12, 13, 14, 15].map((id) => {
    inputs.note(exchangeOf(`POST /pay/${id}/${id === 13 ? 'card' : 'cash'}`, { action: id }));
    return { id, key: 1, outcome: 'ok' } as PerformedAction;
  });
  expect(inputs.withTwins(new Set([12, 13, 15]), actions)).toEqual([12]);
});

test('names the server that was asked for the row of a 404', () => {
  const sources = new ReadSources();
  const request = exchangeOf('GET /runs/17 → 404', { from: 'clients', to: 'api-1', action: 17 });
  sources.noteStatement(
    exchangeOf('SELECT 1 FROM runs WHERE id = 17 → no rows', { to: 'replica' }),
  );
  sources.noteStatement(exchangeOf('SELECT 1 FROM runs WHERE id = 18 → no rows'));
  sources.noteRequest(request);
  sources.noteRequest({ ...request, result: '200' });
  expect(sources.take()).toEqual([{ id: 17, servers: ['replica'], values: ['17'] }]);
});

test('a call of a participant of two-phase commit is no effect', () => {
  const topology = topologyOf({ nodes: 1, roles: [role('payments'), role('store')] });
  const traffic = new EffectTraffic(topology, {} as ActionLog, { store: ['two-phase-commit'] });
  for (const to of ['payments', 'store'])
    traffic.noteExchange(exchangeOf('POST /commit → 200 null', { to }));
  expect(traffic.requests.collections.map(({ location }) => location.server)).toEqual(['payments']);
});
