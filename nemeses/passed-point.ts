/** Notices that an action has gone past a point without a crash there, and will not come back. */
import { type Clock, nsPerMs, sleep } from '../src/core/time.ts';

const pollMs = 200;
/** An action may make the call several times. Polls are counted, so a busy host gets longer. */
const quietPolls = 5;

/** Resolves once the count of the call has grown and then stood still. Rejects at an abort. */
export async function untilPassed(
  countCalls: () => Promise<number>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const initial = await countCalls();
  let latest = initial;
  for (let quiet = 0; quiet < quietPolls;) {
    await sleep(clock, pollMs * nsPerMs, signal);
    const count = await countCalls();
    quiet = count === latest && count > initial ? quiet + 1 : 0;
    latest = count;
  }
}
