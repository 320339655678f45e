/**
 * Shows progress on stderr: live on a terminal, otherwise as plain lines from time to time, and not
 * at all with `--quiet`.
 */
import { printMessage } from '../output.ts';
import { heartbeatView } from './heartbeat.ts';
import { liveView } from './live.ts';
import type { ProgressSnapshot, ProgressFormatter, ProgressView } from './snapshot.ts';

/**
 * Chooses the view. The live one needs stdout to be a terminal too, because listr2 does not draw
 * while stdout is redirected, and is not used if `CI` is set.
 */
export function progressView<S extends ProgressSnapshot>(
  title: string,
  quiet: boolean,
  lineOf: ProgressFormatter<S>,
): ProgressView<S> {
  if (quiet) return silentView;
  const terminal = process.stdout.isTTY && process.stderr.isTTY;
  const live = terminal && (process.env['CI'] ?? '') === '';
  return live ? liveView(title, lineOf) : heartbeatView(title, lineOf);
}

const silentView: ProgressView<ProgressSnapshot> = {
  update: () => {},
  note: printMessage,
  list: () => {},
  [Symbol.asyncDispose]: () => Promise.resolve(),
};
