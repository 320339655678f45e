/**
 * Adds rows to a finding's overview picture for connections that the simulator reset at random,
 * without a nemesis.
 */
import type { BackgroundFaults } from '../core/model/simulated-record.ts';
import { toUs } from './micros.ts';
import type { StoryMoment } from './node-model.ts';
import { textOfLine } from './text-table.ts';

const rowsMax = 2;

/**
 * Returns the resets within the span of `momentsUs` that lost the reply to a request other than a
 * GET. Resets of idle connections are too common to show.
 */
export function injectedMoments(
  injected: BackgroundFaults | undefined,
  momentsUs: readonly number[],
): StoryMoment[] {
  const startUs = Math.min(...momentsUs);
  const endUs = Math.max(...momentsUs);
  return (injected?.resets ?? [])
    .filter(({ unanswered }) => unanswered !== undefined && !unanswered.startsWith('GET '))
    .filter(({ atNs }) => startUs <= toUs(atNs) && toUs(atNs) <= endUs)
    .slice(0, rowsMax)
    .map(({ atNs, from, to, unanswered }) => ({
      name: 'simulator',
      text: textOfLine(`resets ${from} → ${to}: the reply to ${unanswered} is lost`, 160),
      startUs: toUs(atNs),
      endUs: toUs(atNs),
    }));
}
