/**
 * Decides whether an action has failed only because of an exploration's timing. An exploration
 * sends a request long after the action built it, and holds it during a race. So a correct service
 * fails both of these:
 *
 *     const start = Date.now();
 *     const order = await http.post('/orders', { reference: start });
 *     assert(Date.now() - start < 500);
 *     assert(order.createdAt - start < 500);
 *
 * The action therefore gets the same response again, without any delay, and with its clock set to
 * each moment at which the request could have been handled. `assert(order.stock >= 0)` fails at all
 * of them, while each assertion above passes at one.
 */
import { replaceTimes } from '../../../core/text/time-forms.ts';
import type { ReplayClock } from './ambient-values.ts';

/** One sending of a captured request. All times are Unix times. */
export interface SendTimes {
  /** What the original call of the action has read from the clock. */
  readonly readingsMs: readonly number[];
  readonly capturedMs: number;
  readonly sentMs: number;
  readonly receivedMs: number;
}

export interface OtherClock extends ReplayClock {
  /** Whether the same failure at this clock shows that timing is not its cause. */
  readonly canConfirm: boolean;
}

/** Where the user's code has failed. */
export interface FailurePosition {
  readonly file: string;
  readonly line: number;
}

/** How many of the service's own timestamps are tried as the clock. */
const stampsMax = 2;
const msPerSecond = 1000;

/** The clocks to try for an action that reads the clock. `body` is that of the response. */
export function otherClocksOf(times: SendTimes, body: string): OtherClock[] {
  const { readingsMs, capturedMs, sentMs, receivedMs } = times;
  const stamps = timesIn(body).filter((ms) => ms > sentMs - msPerSecond && ms <= receivedMs);
  const moments = new Set([sentMs, receivedMs, ...[...new Set(stamps)].slice(0, stampsMax)]);
  // A JWT begins with `eyJ`, and has its times in base64.
  const mayHoldTime = replaceTimes(body, '') !== body || body.includes('eyJ');
  return [
    ...Array.from(moments, (startMs) => ({ startMs, canConfirm: true })),
    // Only this clock fits the earlier responses, but a time in the new one lies in its future.
    { startMs: capturedMs, earlierMs: readingsMs, canConfirm: !mayHoldTime },
  ];
}

/**
 * Whether the requests name a moment that has passed since they were built, as with
 * `{ expiresAt: Date.now() + 500 }`. The service then rightly responds in another way.
 */
export function hasExpired(requests: string, { readingsMs, receivedMs }: SendTimes): boolean {
  const [firstMs = Infinity] = readingsMs;
  const isReading = (ms: number): boolean =>
    readingsMs.some(
      (readingMs) => ms === readingMs || ms === readingMs - (readingMs % msPerSecond),
    );
  return timesIn(requests).some((ms) => ms > firstMs && ms <= receivedMs && !isReading(ms));
}

/** The ISO times in the text, and the Unix times in seconds or milliseconds. */
function timesIn(text: string): number[] {
  const dates = text.replaceAll('%3A', ':').match(/\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)/g);
  const numbers = text.match(/(?<!\d)\d{10}(\d{3})?(?!\d)/g);
  return [
    ...(dates ?? []).map((date) => Date.parse(date)),
    ...(numbers ?? []).map((digits) => Number(digits.padEnd(13, '0'))),
  ];
}

/** The innermost frame outside of Node.js and of libraries, such as one for assertions. */
export function failurePositionOf(thrown: unknown): FailurePosition {
  const stack = thrown instanceof Error ? String(thrown.stack) : '';
  const frames = stack.matchAll(/^\s+at (?:.*\(|async )?(?:file:\/\/)?(\/.*):(\d+):\d+\)?$/gm);
  const [, file = '', line = 0] =
    frames.find(([, path]) => !path!.includes('/node_modules/')) ?? [];
  return { file, line: Number(line) };
}

/**
 * How far a replay at another clock has got, compared with the line that first failed. If it fails
 * earlier, it says nothing about that line.
 */
export function compareProgress(
  other: FailurePosition | undefined,
  first: FailurePosition,
): 'earlier' | 'same' | 'further' {
  if (other?.file !== first.file || other.line > first.line) return 'further';
  return other.line === first.line ? 'same' : 'earlier';
}
