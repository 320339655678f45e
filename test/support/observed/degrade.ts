/** Turns the exact trace of a demo into what dsp might have observed of it from outside. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Seen, Traced } from '../../../src/core/model/trace.ts';
import type { Random } from '../../../src/core/random.ts';
import type { ObservedEvent } from '../../../src/core/seams/events.ts';
import { nsPerMs, type TrueTimeNs } from '../../../src/core/time.ts';

export type Source = 'json' | 'log' | 'status';

/** One start of a node. */
interface Process {
  readonly started: Traced<'started'>;
  readonly seen: Pick<Seen, 'start' | 'disk' | 'sinceNs'>;
  readonly events: Traced[];
  /** dsp has read all of its lines before the next start. */
  nextStartNs: number;
}

export function degrade(
  events: readonly Traced[],
  sources: readonly Source[],
  random: Random,
): Traced[] {
  const nodes = [...new Set(events.map(({ node }) => node))];
  const lagging = random.pick(['nothing', 'leader', 'generation'] as const);
  const observe = (process: Process): Traced[] => [
    { ...process.started, seen: { ...process.seen, source: 'dsp', stream: 'dsp' } },
    ...sources.flatMap((source) =>
      source === 'status'
        ? polled(process, lagging, random)
        : asLines(process, printedBy(process, nodes, random), source, random),
    ),
  ];
  const observed = processesOf(events).flatMap(observe);
  return Array.from(
    observed.toSorted((a, b) => a.timeNs - b.timeNs),
    (event, number) => ({ ...event, number }),
  );
}

function processesOf(events: readonly Traced[]): Process[] {
  const byNode = new Map<NodeId, Process[]>();
  for (const event of events) {
    const processes = byNode.getOrInsertComputed(event.node, () => []);
    const last = processes.at(-1);
    if (event.event !== 'started') {
      last?.events.push(event);
      continue;
    }
    if (last) last.nextStartNs = event.timeNs;
    const disk = last ? last.seen.disk! + Number(event.incarnation === 1) : 0;
    const seen = { start: processes.length + 1, disk, sinceNs: event.timeNs };
    processes.push({ started: event, seen, events: [], nextStartNs: Infinity });
  }
  return [...byNode.values()].flat();
}

/** A kill swallows the last lines, or comes after lines about a vote that is never stored. */
function printedBy({ events }: Process, nodes: readonly NodeId[], random: Random): Traced[] {
  if (random.chance(0.5)) {
    const swallowed = random.integer(0, random.pick([3, 50, events.length]));
    return events.slice(0, Math.max(0, events.length - swallowed));
  }
  const entered = events.findLast((event) => event.event === 'generation-entered');
  if (entered === undefined) return events;
  const { node, number, timeNs } = events.at(-1)!;
  const next = { node, number, timeNs, generation: entered.generation + 1 };
  return [
    ...events,
    { ...next, event: 'leader-missed', generation: entered.generation },
    { ...next, event: 'generation-entered' },
    { ...next, event: 'vote-granted', to: random.pick(nodes) },
  ];
}

/** Lines wait in buffers. A server's log also skips lines, and spreads them over two streams. */
function asLines(
  process: Process,
  events: readonly Traced[],
  source: Source,
  random: Random,
): Traced[] {
  const skippedShare = source === 'log' ? random.pick([0, 0.1, 0.6]) : 0;
  const delayMsMax = random.pick([1, 200, 20_000]);
  const streamNames = new Map<string, string>();
  const streams = new Map<string, { line: number; flushNs: number }>();
  return events
    .filter(() => !random.chance(skippedShare))
    .flatMap((event): Traced[] =>
      event.event === 'leader-elected' && random.chance(0.3) ? [event, event] : [event],
    )
    .map((event) => {
      const stream = streamNames.getOrInsertComputed(event.event, () =>
        source === 'log' && random.chance(0.3) ? 'stderr' : 'stdout',
      );
      const state = streams.getOrInsertComputed(stream, () => ({ line: 0, flushNs: 0 }));
      if (state.flushNs < event.timeNs)
        state.flushNs = event.timeNs + random.integer(0, delayMsMax) * nsPerMs;
      return Object.assign({}, event, {
        timeNs: Math.min(state.flushNs, process.nextStartNs) as TrueTimeNs,
        seen: { ...process.seen, source, stream, line: ++state.line },
      });
    });
}

interface Status {
  readonly leader?: NodeId | undefined;
  readonly generation: number;
  readonly mark: number;
}

/** The field of a status that keeps its old value for a while. */
type Lagging = 'nothing' | 'leader' | 'generation';

/** Polls miss what happens between them, and a reply may overtake another. */
function polled(process: Process, lagging: Lagging, random: Random): Traced[] {
  const { node } = process.started;
  const observed: Traced[] = [];
  let status: Status = { generation: 0, mark: 0 };
  let reported = status;
  let pollNs: number = process.started.timeNs;
  for (const event of process.events) {
    for (; pollNs < event.timeNs; pollNs += random.integer(2, 500) * nsPerMs) {
      const timeNs = Math.min(
        pollNs + random.integer(0, 30) * nsPerMs,
        process.nextStartNs,
      ) as TrueTimeNs;
      const seen: Seen = {
        ...process.seen,
        source: 'status',
        stream: 'status',
        sinceNs: pollNs as TrueTimeNs,
      };
      for (const change of changesOf(node, reported, status))
        observed.push({ ...change, node, number: 0, timeNs, seen });
      reported = status;
    }
    status = statusAfter(status, event, lagging);
  }
  return observed;
}

function statusAfter(status: Status, event: Traced, lagging: Lagging): Status {
  if (event.event === 'leader-elected') return { ...status, leader: event.node };
  if (event.event === 'leader-followed') return { ...status, leader: event.leader };
  if (event.event === 'leader-stepped-down') return { ...status, leader: undefined };
  if (event.event === 'high-water-mark-moved') return { ...status, mark: event.mark };
  if (event.event === 'entry-applied' && lagging === 'generation')
    return { ...status, generation: event.generation };
  if (event.event !== 'generation-entered') return status;
  return {
    ...status,
    ...(lagging !== 'leader' && { leader: undefined }),
    ...(lagging !== 'generation' && { generation: event.generation }),
  };
}

function* changesOf(node: NodeId, before: Status, status: Status): Iterable<ObservedEvent> {
  const { leader, generation, mark } = status;
  if (generation !== before.generation || leader !== before.leader) {
    if (before.leader === node)
      yield { event: 'leader-stepped-down', generation: before.generation, reason: 'status' };
    if (generation !== before.generation) yield { event: 'generation-entered', generation };
    if (leader === node) yield { event: 'leader-elected', generation };
    else if (leader !== undefined) yield { event: 'leader-followed', generation, leader };
  }
  if (mark !== before.mark) yield { event: 'high-water-mark-moved', mark, generation };
}
