/** Small histories of a service with two instances, a worker and a database. Times are in ms. */
import type { Entry } from '../../core/history/entry.ts';
import { serviceNodes, topologyOf } from '../../core/model/topology.ts';
import { traceOf } from '../../core/model/trace.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { Exchange, WireLog } from '../../core/model/exchange.ts';
import type { StoryInput } from '../../judge/stories/story-input.ts';
import { actionExplainer } from './action-story.ts';

type Row = Omit<Entry, 'index' | 'node'> & { node?: string };

const originNs = 50e9;
const role = { listens: true, hasPeers: false, servesClients: false, faults: true, job: false };
const topology = topologyOf({
  nodes: 1,
  roles: [
    { ...role, name: 'db', count: 1 },
    { ...role, name: 'api', count: 2, servesClients: true },
    { ...role, name: 'worker', count: 1, listens: false },
  ],
});

/** Client `id` makes the deposit `id`. */
export const deposit = (
  id: number,
  node: string,
  [fromMs, toMs]: readonly [number, number],
  requests = ['POST /deposits → 201'],
  type: Entry['type'] = 'ok',
): Row[] => [
  { timeNs: fromMs * 1e6, process: id, type: 'invoke', f: 'deposit', key: 3, value: id },
  { timeNs: toMs * 1e6, process: id, type, f: 'deposit', key: 3, value: null, node, requests },
];

export function fault(family: string, fromMs: number, toMs: number, start = {}, stop = {}): Row[] {
  const process = `nemesis:${family}` as const;
  return [
    { timeNs: fromMs * 1e6, process, type: 'invoke', f: 'start', value: null },
    { timeNs: fromMs * 1e6, process, type: 'ok', f: 'start', value: { evidence: start } },
    { timeNs: toMs * 1e6, process, type: 'invoke', f: 'stop', value: null },
    { timeNs: toMs * 1e6, process, type: 'ok', f: 'stop', value: { evidence: stop } },
  ];
}

export const kill = (node: string, fromMs: number): Row[] =>
  fault('kill', fromMs, fromMs + 50, { after: { [node]: 'dead' } });

export const clockNs = (ms: number): number => originNs + ms * 1e6;

type Lost = readonly [atMs: number, from: string, to: string, request: string];

export function lostReplies(...lost: readonly Lost[]): Row[] {
  const replies = lost.map(([ms, from, to, request]) => {
    return { atNs: clockNs(ms), from, to, request, mode: 'reset' };
  });
  return fault('lost-reply', 0, 9000, {}, { lostReplies: replies });
}

/** A statement of api-1 that gets its reply within half a millisecond. */
export const sql = (
  connection: number,
  ms: number,
  text: string,
  more: Partial<Exchange> = {},
): Exchange => ({
  protocol: 'postgresql',
  from: 'api-1',
  to: 'db',
  connection,
  text,
  parameters: [],
  arrivedNs: ms * 1e6,
  endedNs: (ms + 0.5) * 1e6,
  result: 'OK',
  ...more,
});

export const logOf = (...exchanges: readonly Exchange[]): WireLog => ({
  unread: [],
  between: (fromNs, toNs) =>
    exchanges
      .filter(({ arrivedNs }) => fromNs <= arrivedNs && arrivedNs <= toNs)
      .toSorted((a, b) => a.arrivedNs - b.arrivedNs),
});

export function inputOf(rows: readonly (readonly Row[])[]): StoryInput {
  const entries = rows
    .flat()
    .toSorted((a, b) => a.timeNs - b.timeNs)
    .map((row, index) => Object.assign({ index }, row) as Entry);
  const header = { format: 'dsp-history', version: 1, originNs, startedAt: '' } as const;
  const history = { header, entries, torn: false };
  return { history, trace: traceOf([]), nodes: serviceNodes(topology), topology };
}

/** A finding of this type about the deposits `ids`, with its story. */
export function told(
  type: string,
  ids: readonly number[],
  rows: readonly (readonly Row[])[],
  recorded: Pick<StoryInput, 'wire' | 'injected'> = {},
  details?: object,
): Finding | undefined {
  const input = inputOf(rows);
  const named = ids.map((id) => input.history.entries.findIndex(({ process }) => process === id));
  return actionExplainer({ ...input, ...recorded })({
    type,
    kind: 'safety',
    summary: 'broken: found id=1 and more (a.ts:3)',
    entries: named,
    details,
  });
}
