/**
 * The faults of a history: each `start` of a nemesis, paired with its healing.
 *
 * An installed fault is certainly active from `start.completion` to `stop.invoke`. Any fault that
 * was not skipped may be active from `start.invoke` to `healedNs`.
 */
import { type Entry, isNemesis } from '../history/entry.ts';
import { entryPairsOf, toOperation } from '../history/operation.ts';
import { evidenceOf, type FaultEvidence } from './evidence.ts';
import { type FaultMiss, missedFaults } from './fault-effect.ts';
import { nsPerMs } from '../time.ts';

export interface Fault {
  /** The name of its nemesis, such as `partition`. */
  readonly family: string;
  readonly outcome: (typeof faultOutcomes)[keyof typeof faultOutcomes];
  /** The details that the nemesis recorded about what it did. */
  readonly evidence: FaultEvidence;
  /** Why the fault hit nothing; undefined if it did, or if that was not measured. */
  readonly miss: FaultMiss | undefined;
  readonly start: Step;
  /** The first attempt to heal it. */
  readonly stop?: Step;
  /** The next step of its nemesis: `stop`, unless another `start` comes first. */
  readonly next?: Step;
  /** When a `stop` first succeeded, or a staged fault was replaced; infinite if neither. */
  readonly healedNs: number;
}

/** One operation of a nemesis. It has no completion if the history ended first. */
interface Step {
  readonly invoke: Entry;
  readonly completion: Entry | undefined;
}

export const faultOutcomes = { ok: 'installed', fail: 'skipped', info: 'indeterminate' } as const;

/**
 * The faults in the order of their starts. Completions without an invocation, as in Jepsen's
 * histories, are ignored.
 */
export function faultTimeline(marks: readonly Entry[]): Fault[] {
  const missed = missedFaults(marks);
  const faults: Fault[] = [];
  // By nemesis: what follows the current position of the backward walk below.
  const endings = new Map<string, Pick<Fault, 'stop' | 'next' | 'healedNs'>>();
  const pairs = [...entryPairsOf(marks, ({ process }) => isNemesis(process))];
  // Walks backwards, so that each `start` finds the later steps of its nemesis in `endings`.
  for (const [invoke, completion] of pairs.toReversed()) {
    const family = String(invoke.process).slice('nemesis:'.length);
    const step = { invoke, completion };
    const ending = endings.get(family) ?? { healedNs: Infinity };
    if (invoke.f === 'stop') {
      const healedNs = completion?.type === 'ok' ? completion.timeNs : ending.healedNs;
      endings.set(family, { stop: step, next: step, healedNs });
    } else if (invoke.f === 'start') {
      const outcome = faultOutcomes[toOperation(invoke, completion).outcome];
      const evidence = evidenceOf(completion?.value);
      const miss = completion && missed.get(completion.index);
      const replacing = evidence.isStaged ? ending.next?.completion : undefined;
      const healedNs = replacing?.type === 'ok' ? replacing.timeNs : ending.healedNs;
      faults.push({ family, outcome, evidence, miss, start: step, ...ending, healedNs });
      endings.set(family, { ...ending, next: step });
    }
  }
  return faults.toSorted((a, b) => a.start.invoke.index - b.start.invoke.index);
}

/**
 * When the fault took effect, for display; checkers must assume any time from `start.invoke`. The
 * `start` of a fault at a point sets a trap, and may wait for seconds until a node gets there.
 */
export function tookEffectNs({ start: { invoke, completion }, evidence }: Fault): number {
  if (
    completion === undefined ||
    (evidence.point ?? evidence.call ?? evidence.reachedMsAgo) === undefined
  )
    return invoke.timeNs;
  return Math.max(invoke.timeNs, completion.timeNs - (evidence.reachedMsAgo ?? 0) * nsPerMs);
}
