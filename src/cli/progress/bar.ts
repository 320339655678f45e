/** The bar and the times of a progress line. */

const barWidth = 20;

/** `[#####---------------]` for a share of 0.25. */
export const barText = (share: number): string =>
  `[${'#'.repeat(barWidth * Math.min(1, Math.max(0, share))).padEnd(barWidth, '-')}]`;

/** `7 s, about 21 s left`: with the estimate or the rest of a limit, whichever is shorter. */
export function timeText(
  elapsedSeconds: number,
  estimatedSeconds = Infinity,
  allowedSeconds = Infinity,
): string {
  const elapsed = `${Math.round(elapsedSeconds)} s`;
  const seconds = Math.max(0, Math.ceil(Math.min(estimatedSeconds, allowedSeconds)));
  if (seconds === Infinity) return elapsed;
  if (seconds === 0) return `${elapsed}, nearly done`;
  const duration = seconds > 120 ? `${Math.ceil(seconds / 60)} min` : `${seconds} s`;
  return `${elapsed}, ${estimatedSeconds <= allowedSeconds ? 'about' : 'at most'} ${duration} left`;
}
