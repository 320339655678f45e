import { describe, expect, test } from 'vitest';
import type { ReportedStatus } from '../../config/definitions/define-server.ts';
import { nodeStatusOf } from '../../config/definitions/reported-status.ts';
import { type NodeId, nodeIds } from '../../core/model/ids.ts';
import type { DigestRequest } from '../../core/seams/node.ts';
import { clockMs, nsPerMs, sleep } from '../../core/time.ts';
import { StatusReplies } from '../../runtimes/status-replies.ts';
import { VirtualClock } from '../interpreter/virtual-clock.fixture.ts';
import { StatusWatch } from './status-watch.ts';

const nodes = nodeIds(3);
const n1 = nodes[0]!;

/** Returns undefined for a request that fails. */
type Server = (node: NodeId, ms: number, digest?: DigestRequest) => ReportedStatus | undefined;

/** Watches three nodes in virtual time. `events` has one line for each recorded event. */
function watching(server: Server, isExternal = false) {
  const clock = new VirtualClock();
  const replies = new StatusReplies(clock);
  const events: string[] = [];
  let end = Promise.withResolvers<string>();
  let process = { ended: end.promise };
  const status = async (node: NodeId, digest?: DigestRequest, delayMs = 1) => {
    const report = replies.begin(node, process);
    const reported = server(node, clockMs(clock), digest);
    await sleep(clock, delayMs * nsPerMs);
    const result = reported && nodeStatusOf(node, reported);
    report?.(result);
    return result;
  };
  const watch = new StatusWatch(
    { clock, nodes: { status, onStatusReply: (listener) => replies.listen(listener) } },
    [{ nodes, isExternal, comparesStates: true }],
    { record: (node, event) => void events.push([node, ...Object.values(event)].join(' ').trim()) },
  );
  watch.start();
  return {
    watch,
    status,
    events,
    compareIdle: () => clock.until(watch.compareIdle()),
    pass: (ms: number) => clock.until(sleep(clock, ms * nsPerMs)),
    restartAll: (): void => {
      end.resolve('SIGKILL');
      end = Promise.withResolvers();
      process = { ended: end.promise };
    },
  };
}

/** n1 reports each status from its time in milliseconds on. The others report nothing. */
const timeline =
  (statuses: Record<number, ReportedStatus | undefined>): Server =>
  (node, ms) =>
    node === n1 ? Object.entries(statuses).findLast(([from]) => Number(from) <= ms)?.[1] : {};

async function eventsOf(server: Server, ms = 1500, isExternal = false): Promise<string[]> {
  const { pass, events } = watching(server, isExternal);
  await pass(ms);
  return events;
}

describe('leadership', () => {
  test('that lasts 150 ms is recorded', async () => {
    const server = timeline({
      0: {},
      510: { leader: 'n1', generation: 2 },
      660: { leader: 'n2', generation: 3 },
    });
    expect(await eventsOf(server)).toEqual([
      'n1 generation-entered 2',
      'n1 leader-elected 2',
      'n1 leader-stepped-down 2 status',
      'n1 generation-entered 3',
      'n1 leader-followed 3 n2',
    ]);
  });

  test.each([
    [110, false],
    [300, true],
  ])('of the old leader in a new generation, for %d ms, is recorded: %s', async (ms, expected) => {
    const server = timeline({
      0: { leader: 'n1', generation: 1 },
      500: { leader: 'n1', generation: 2 },
      [500 + ms]: { leader: 'n2', generation: 2 },
    });
    expect((await eventsOf(server)).includes('n1 leader-elected 2')).toBe(expected);
  });

  test('of two nodes in one generation is recorded for both', async () => {
    const events = await eventsOf((node, ms) =>
      node === n1 || (ms > 500 && ms < 800) ? { leader: node, generation: 4 } : {},
    );
    expect(events).toContain('n1 leader-elected 4');
    expect(events).toContain('n2 leader-elected 4');
  });

  test('without a generation is not one of generation 0', async () => {
    expect(await eventsOf((node) => ({ leader: node }))).toEqual([]);
    expect(await eventsOf(() => ({ leader: n1, generation: 0 }))).toContain('n1 leader-elected 0');
  });
});

describe('a lower mark', () => {
  const high = { highWaterMark: 9 };
  const low = { highWaterMark: 5 };
  const moves = (...marks: number[]) => marks.map((mark) => `n1 high-water-mark-moved ${mark} 0`);

  test('is recorded while the node keeps responding', async () => {
    expect(await eventsOf(timeline({ 0: high, 500: low }))).toEqual(moves(9, 5));
  });

  test('is left out if the node may have restarted unseen', async () => {
    expect(await eventsOf(timeline({ 0: high, 300: undefined, 500: low }))).toEqual(moves(9));
    expect(await eventsOf(timeline({ 0: high, 500: low }), 1500, true)).toEqual([]);
  });

  test('is left out if its reply was overtaken', async () => {
    const { status, pass, events } = watching(timeline({ 0: low, 200: high }));
    void status(n1, undefined, 700);
    await pass(1000);
    expect(events).toEqual(moves(5, 9));
  });

  test('after a restart does not follow a late reply of the old process', async () => {
    const { status, pass, restartAll, events } = watching(timeline({ 0: {}, 20: high, 50: low }));
    await pass(30);
    void status(n1, undefined, 40);
    restartAll();
    await pass(500);
    expect(events).toEqual(moves(5));
  });
});

describe('replicas', () => {
  const at = (index: number, digest: string, scope = '') => ({ state: { index, digest, scope } });

  test('that keep old versions are compared under load', async () => {
    const events = await eventsOf((node, ms, digest) => {
      const index = digest?.index ?? Math.floor(ms) - nodes.indexOf(node);
      return at(index, `d${index}`);
    }, 3000);
    expect(events).toEqual(nodes.map((node) => `${node} state-digested 2000 d2000`));
  });

  test('are awaited when idle, and the one that differs is recorded last', async () => {
    const { compareIdle, events } = watching((node, ms) =>
      node === n1 ? at(ms < 600 ? 6 : 7, 'odd') : at(7, 'usual'),
    );
    expect(await compareIdle()).toBe(true);
    expect(events).toEqual([
      'n2 state-digested 7 usual',
      'n3 state-digested 7 usual',
      'n1 state-digested 7 odd',
    ]);
  });

  // After a crash, etcd 3.5.2 had skipped writes, and stayed two revisions behind for good.
  test.each([
    ['skipped', true],
    ['old', false],
  ])('are compared at the index of one that stays behind with %s data', async (data, differs) => {
    const { compareIdle, events } = watching((node, _, digest) => {
      if (node === n1) return at(5252, data);
      return digest?.index === 5252 ? at(5252, 'old') : at(5254, 'new');
    });
    expect(await compareIdle()).toBe(differs);
    expect(events).toContain(`n1 state-digested 5252 ${data}`);
    expect(events).toContain('n2 state-digested 5252 old');
  });

  test.each<[string, (ms: number) => ReportedStatus, string]>([
    [
      'a digest lags behind its index',
      (ms) => at(7, ms < 1000 ? 'old' : 'new'),
      'did not repeat its digest at index 7',
    ],
    ['a digest has another scope', () => at(7, 'other', 'v2'), 'was alone in its scope'],
    ['one stays behind', () => at(6, 'old'), 'stayed at index 6 of 7'],
    ['one has no digest', () => ({}), 'gave no digest'],
  ])('do not differ if %s, but that is recorded', async (_, statusOfN1, reason) => {
    const { compareIdle, events } = watching((node, ms) =>
      node === n1 ? statusOfN1(ms) : at(7, 'new'),
    );
    expect(await compareIdle()).toBe(false);
    expect(events).toEqual([
      'n2 state-digested 7 new',
      'n3 state-digested 7 new',
      `n1 state-left-out ${reason}`,
    ]);
  });
});

test('a field of the wrong type is a usage error, and no event', async () => {
  const { watch, pass, events } = watching(timeline({ 0: { generation: 2, highWaterMark: 'x' } }));
  await pass(500);
  expect(String(watch.failed.reason)).toContain('status of n1, highWaterMark must be a whole');
  expect(events).toEqual([]);
});

test('no request follows the end of the watch', async () => {
  let requests = 0;
  const { watch, pass } = watching(() => ({ highWaterMark: ++requests }));
  watch[Symbol.dispose]();
  await pass(5000);
  expect([requests, watch.failed.aborted]).toEqual([3, false]);
});
