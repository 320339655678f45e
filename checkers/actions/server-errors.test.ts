import { describe, expect, test } from 'vitest';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import type { SimulatedRecord } from '../../src/core/model/simulated-record.ts';
import { type CheckInput, defaultBudget, type NodeLog } from '../../src/core/seams/checker.ts';
import { inputOf } from '../input.fixture.ts';
import { actionsFrom } from './actions.ts';

/** Times are in ms. */
const row = (ms: number, process: unknown, type: string, f: string, value: unknown, more = {}) =>
  ({ timeNs: ms * 1e6, process, type, f, value, ...more }) as Entry;

/** A payment at api-1, whose id is its time. */
function pay(ms: number, status = 201, body = 'oops', isCaught = false): Entry[] {
  const node = 'api-1';
  const isOk = status === 201 || isCaught;
  const mark = { action: 'pay', id: ms, node, request: 'POST /pay', status, body };
  return [
    row(ms, ms, 'invoke', 'pay', ms, { node }),
    ...(status === 201 ? [] : [row(ms + 1, 'phase', 'info', 'server-error', mark)]),
    row(
      ms + 1,
      ms,
      isOk ? 'ok' : 'info',
      'pay',
      null,
      isOk ? {} : { error: `HTTP ${status}`, requests: [`POST /pay → ${status}`] },
    ),
  ];
}

const payments = (count: number, fromMs: number, status?: number): Entry[] =>
  Array.from({ length: count }, (_, at) => pay(fromMs + 2 * at, status)).flat();

/** From second 1 to 2. */
const fault = (family: string, evidence: object): Entry[] => [
  row(1000, `nemesis:${family}`, 'invoke', 'start', null),
  row(1000, `nemesis:${family}`, 'ok', 'start', { evidence }),
  row(2000, `nemesis:${family}`, 'invoke', 'stop', null),
  row(2000, `nemesis:${family}`, 'ok', 'stop', null),
];
const kill = (node: string): Entry[] => fault('kill', { after: { [node]: 'dead' } });
const upgrade = (node: string): Entry[] => fault('upgrade', { versions: { [node]: 'next' } });
const restart = (node: string): Entry[] =>
  fault('restart', {
    shutdowns: { [node]: { atNs: 1e9, tookMs: 900, listenedMs: 0, endedBy: 'itself' } },
  });

async function checked(rows: Entry[][], more: Partial<CheckInput> & SimulatedRecord = {}) {
  const roles = [{ nodes: ['db'] }, { nodes: ['api-1', 'api-2'] }];
  const entries = [row(0, 'phase', 'info', 'load', { roles }), ...pay(1), ...rows.flat()]
    .toSorted((a, b) => a.timeNs - b.timeNs)
    .map((entry, index) => Object.assign({}, entry, { index }));
  const empty = inputOf([]);
  const history = { header: { ...empty.history.header, originNs: 0 }, entries, torn: false };
  const input = { ...empty, history, nodes: ['db', 'api-1', 'api-2'], ...more } as CheckInput;
  const { verdict, findings } = await actionsFrom({}).check(input, defaultBudget);
  return { verdict: describeVerdict(verdict), findings };
}

describe('a server error', () => {
  test.each([
    ['without any fault', [pay(500, 500)]],
    ['that the action catches', [pay(500, 503, 'busy', true)]],
    ['in a 200', [pay(500, 200)]],
    ['during an upgrade of the service', [upgrade('api-1'), pay(1500, 500)]],
    ['before a fault', [pay(500, 500), kill('db')]],
    ['well after the recovery', [kill('db'), pay(2100), pay(3500, 500)]],
    ['while another instance is deployed', [restart('api-2'), pay(1500, 500)]],
  ])('%s is a warning', async (_, rows) => {
    expect(await checked(rows)).toMatchObject({
      verdict: 'valid',
      findings: [{ type: 'server-error', kind: 'note', warning: true }],
    });
  });

  test.each([
    ['during a fault of the database', [kill('db'), pay(1500, 500)]],
    ['while an instance that may hold a lock is dead', [kill('api-2'), pay(1500, 500)]],
    ['during the restart of its own node', [restart('api-1'), pay(1500, 503)]],
    ['until the first success after a fault', [kill('db'), payments(30, 9000, 503), pay(9900)]],
    ['during an upgrade of the database', [upgrade('db'), pay(1500, 500)]],
    ['of an upgraded instance that is starting', [upgrade('api-1'), pay(1500, 503)]],
    ['just after that success', [kill('db'), pay(2100), pay(2500, 500)]],
    ['in a 200 that the action handles', [pay(500, 200, 'sold out', true)]],
  ])('%s is none', async (_, rows) => {
    expect(await checked(rows)).toEqual({ verdict: 'valid', findings: [] });
  });

  test.each([
    ['api-1', 0],
    ['api-2', 1],
  ])('after a simulated reset at %s gives %i warnings', async (from, count) => {
    const injected = { slowShare: 0, resets: [{ atNs: 499e6, from, to: 'db' }] };
    expect((await checked([pay(500, 500)], { injected })).findings).toHaveLength(count);
  });
});

test.each([
  [20, 10, 'unknown (vacuous)'],
  [20, 30, 'valid'],
  [5, 1, 'valid'],
])('%i errors and %i successes without a fault are %s', async (errors, successes, verdict) => {
  const rows = [payments(errors, 100, 500), payments(successes, 500)];
  expect((await checked(rows)).verdict).toBe(verdict);
});

test.each(['reset', 'no reply'])(
  'mostly %s is unknown, unless a fault explains it',
  async (reply) => {
    const dropped = Array.from({ length: 20 }, (_, at) => 1100 + 2 * at).flatMap((ms) => [
      row(ms, ms, 'invoke', 'pay', ms, { node: 'api-1' }),
      row(ms + 1, ms, 'info', 'pay', null, { requests: [`POST /pay → ${reply}`] }),
    ]);
    expect((await checked([dropped])).verdict).toBe('unknown (vacuous)');
    for (const other of [kill('db'), upgrade('api-1'), payments(30, 100)])
      expect(await checked([dropped, other])).toEqual({ verdict: 'valid', findings: [] });
  },
);

const log = (node: string, text: string, ...times: number[]): NodeLog => ({
  node,
  file: 'stderr.log',
  lines: [],
  until: (ns) =>
    times.map((ms) => ({ timeNs: ms * 1e6, text })).filter(({ timeNs }) => timeNs <= ns),
});

test.each([
  [[2000, 3000], 'db logged "ERROR: deadlock detected"'],
  [[10, 20], 'api-1 logged "TypeError: no rows"'],
])('with database errors at %j, the warning has the commonest body and %s', async (times, said) => {
  const logs = () => [
    log('api-1', 'TypeError: no rows', 2000, 3000),
    log('db', '12:00:01 UTC [7] ERROR:  deadlock detected', ...times),
  ];
  const rows = [pay(1000, 500, 'rare'), pay(2000, 500, 'trace 17'), pay(3000, 500, 'trace 18')];
  expect((await checked(rows, { logs })).findings).toMatchObject([
    {
      title: 'pay 500',
      summary: `pay got 500 in 3 of 4 attempts with no fault on their path: POST /pay → 500 trace 17; ${said}`,
    },
  ]);
});
