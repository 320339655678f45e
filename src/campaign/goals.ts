/** The assertions that a campaign should satisfy at least once, and those that no run did. */
import { type Assertion, assertionKey, type Goal } from '../core/model/assertions.ts';
import { messageTitle } from '../core/text/log-message.ts';
import { present } from '../core/data/present.ts';
import { normalFingerprint } from './fingerprint.ts';

export interface GoalsSummary {
  readonly met: number;
  readonly unmet: readonly Assertion[];
}

/** Messages that contain values would fill the memory. */
const goalsMax = 10_000;

/** `written` are those that exist, whether or not a run reports them. */
export function openGoals(written: readonly Assertion[] = []) {
  const goals = new Map<string, Goal>();
  const add = (reported: readonly Goal[] = []): void => {
    for (const goal of reported) {
      const before = goals.get(assertionKey(goal));
      if (before === undefined ? goals.size < goalsMax : goal.isMet)
        goals.set(assertionKey(goal), goal);
    }
  };
  add(written.map((goal) => Object.assign({ isMet: false }, goal)));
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

export const goalFingerprint = ({ kind, message }: Assertion): string =>
  normalFingerprint(`unreached ${kind} ${messageTitle(message) || '_'}`);
