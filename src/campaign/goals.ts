/**
 * Tracks a campaign's goals: the `sometimes` and `reachable` assertions, which at least one run
 * should satisfy.
 */
import { type Assertion, assertionKey, type Goal } from '../core/model/assertions.ts';
import { messageTitle } from '../core/text/log-message.ts';
import { present } from '../core/data/present.ts';
import { normalFingerprint } from './fingerprint.ts';

export interface GoalsSummary {
  readonly met: number;
  readonly unmet: readonly Assertion[];
}

/** Bounds the memory in case messages contain values, which makes each one distinct. */
const goalsMax = 10_000;

/**
 * Creates a collector for the goals that runs report. `declared` are the assertions in the source
 * code, which count even if no run reports them.
 */
export function openGoals(declared: readonly Assertion[] = []) {
  const goals = new Map<string, Goal>();
  const add = (reported: readonly Goal[] = []): void => {
    for (const goal of reported) {
      const existing = goals.get(assertionKey(goal));
      // A new goal is added while there is room. A known one is replaced only by a report that met
      // it.
      if (existing === undefined ? goals.size < goalsMax : goal.isMet)
        goals.set(assertionKey(goal), goal);
    }
  };
  add(declared.map((goal) => Object.assign({ isMet: false }, goal)));
  return {
    add,
    summary(): GoalsSummary | undefined {
      const unmet = [...goals.values()].filter(({ isMet }) => !isMet).map(withoutOutcome);
      return goals.size === 0 ? undefined : { met: goals.size - unmet.length, unmet };
    },
  };
}

const withoutOutcome = ({ kind, message, place }: Goal): Assertion => ({
  kind,
  message,
  ...present({ place }),
});

/** The line that names an unmet goal in the gate's output and in a `--known` file. */
export const goalFingerprint = ({ kind, message }: Assertion): string =>
  normalFingerprint(`unreached ${kind} ${messageTitle(message) || '_'}`);
