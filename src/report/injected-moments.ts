/** The rows of a finding's picture for connections that the simulator reset by itself. */
import type { Injected } from '../core/model/simulated-record.ts';
import { toUs } from './micros.ts';
import type { StoryMoment } from './node-model.ts';
import { textOfLine } from './text-table.ts';

const rowsMax = 2;

/** Those between the moments that lost a reply. Resets of idle connections are too common. */
export function injectedMoments(
  injected: Injected | undefined,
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
