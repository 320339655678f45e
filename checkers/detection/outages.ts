/**
 * Which nodes were dead, and which may have been silent, according to the marks of nemeses and
 * phases.
 *
 * Both are conservative: a node counts as dead only from the proof of its end to the start of the
 * next healing, and as possibly silent from before a fault until its healing is proved.
 */
import { nemesisTraitsOf } from '../../src/core/faults/nemesis-traits.ts';
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';
import { nodeExited } from '../exit-marks.ts';

/** In nanoseconds of the run's true time; `node` is absent if it may be any node. */
export interface NodeOutage {
  readonly node?: string;
  readonly fromNs: number;
  readonly toNs: number;
}

export interface Outages {
  readonly dead: readonly NodeOutage[];
  readonly silent: readonly NodeOutage[];
}

/** `marks` are the entries of nemeses and phases, in order. */
export function outagesIn(marks: readonly Entry[]): Outages {
  const dead: NodeOutage[] = [];
  const silent: NodeOutage[] = [];
  for (const { f, timeNs } of marks.filter(({ process }) => process === phaseProcess)) {
    // Any node may be silent before the load, because nodes start at different times. After an
    // unexpected exit, any node is treated as possibly silent for the whole run.
    if (f === 'load') silent.push({ fromNs: 0, toNs: timeNs });
    if (f === nodeExited) silent.push({ fromNs: 0, toNs: Number.POSITIVE_INFINITY });
  }
  for (const { family, evidence, start, healedNs } of faultTimeline(marks)) {
    if (nemesisTraitsOf(family).keepsHeartbeats) continue;
    const { invoke, completion } = start;
    const period = { fromNs: invoke.timeNs, toNs: healedNs };
    // The state of each node that the fault hit. Without it, any node may have been silent.
    const states = completion?.type === 'ok' ? evidence.after : undefined;
    if (states === undefined) silent.push(period);
    for (const [node, state] of Object.entries(states ?? {})) {
      silent.push({ node, ...period });
      if (state === 'dead')
        dead.push({ node, fromNs: completion!.timeNs, toNs: healingAfter(completion!, marks) });
    }
  }
  return { dead, silent };
}

/**
 * Returns the time of the first healing after a fault's start: any nemesis's `stop`, or any phase
 * mark other than an exit. Each may restart dead nodes, so their death is certain only until then.
 */
function healingAfter(started: Entry, marks: readonly Entry[]): number {
  const healing = marks.find(
    ({ index, process, f, type }) =>
      index > started.index &&
      ((isNemesis(process) && f === 'stop' && type === 'invoke') ||
        (process === phaseProcess && f !== nodeExited)),
  );
  return healing?.timeNs ?? started.timeNs;
}
