/**
 * Finds the periods in which nodes were not running, because a nemesis killed or paused them or
 * they exited unexpectedly.
 *
 * An outage begins at its entry in the history. It ends when the node traces its restart, when that
 * kind of fault has been healed, or when any nemesis has found the node running; otherwise it lasts
 * until the end of the history.
 */
import { evidenceOf } from '../../core/faults/evidence.ts';
import { fields } from '../../core/data/fields.ts';
import { type Entry, isNemesis, phaseProcess } from '../../core/history/entry.ts';
import type { Trace } from '../../core/model/trace.ts';
import { nodeExitedEvent } from '../marks.ts';
import { toUs } from '../micros.ts';
import { textOfLine } from '../text-table.ts';
import type { DrawnOutage } from './model.ts';

/** Returns the outages sorted by start time. */
export function drawnOutagesOf(
  entries: readonly Entry[],
  trace: Trace,
  originNs: number,
): DrawnOutage[] {
  const starts = [...trace.of('started')].map(({ node, timeNs }) => ({
    node: String(node),
    timeNs: timeNs - originNs,
  }));
  const lastNs = entries.at(-1)?.timeNs ?? 0;
  return entries.flatMap((entry, i) =>
    nodesDownIn(entry).map(([node, how]) => {
      const healed = entries.find(
        (later, j) => j > i && (isHealedBy(entry, later) || showsRunning(later, node)),
      );
      const started = starts.find((each) => each.node === node && each.timeNs > entry.timeNs);
      const endNs = Math.min(healed?.timeNs ?? lastNs, started?.timeNs ?? lastNs);
      return {
        node: textOfLine(node, 40),
        how,
        startUs: toUs(entry.timeNs),
        endUs: toUs(Math.max(entry.timeNs, endNs)),
      };
    }),
  );
}

/** The nodes that an entry shows to be down. */
export function nodesDownIn(entry: Entry): [node: string, how: DrawnOutage['how']][] {
  if (entry.process === phaseProcess && entry.f === nodeExitedEvent) {
    const { node } = fields(entry.value);
    return typeof node === 'string' ? [[node, 'dead']] : [];
  }
  if (!isNemesis(entry.process) || entry.f !== 'start' || entry.type === 'invoke') return [];
  return statesAfter(entry).flatMap(([node, state]) =>
    state === 'dead' || state === 'paused' ? [[node, state]] : [],
  );
}

/**
 * The state of each node that a nemesis recorded after it acted: a string, or an object with
 * `state`.
 */
function statesAfter({ value }: Entry): [node: string, state: unknown][] {
  const { after = {} } = evidenceOf(value);
  return Object.entries(after).map(([node, reading]) => [
    node,
    fields(reading)['state'] ?? reading,
  ]);
}

const showsRunning = (entry: Entry, node: string): boolean =>
  (entry.f === 'node-recovered' && fields(entry.value)['node'] === node) ||
  statesAfter(entry).some(([name, state]) => name === node && state === 'running');

const isHealedBy = (start: Entry, later: Entry): boolean =>
  later.process === start.process && later.f === 'stop' && later.type !== 'invoke';
