/**
 * `dsp-harness/assert`: assertions and failpoints for the code of a system under test. They never
 * throw. Outside dsp they do nothing, and no failpoint fires. See docs/guides/assertions.md.
 */
import { fileChannel } from './file-channel.ts';
import { misuseOf } from './misuse.ts';
import { type AssertionKind, lineOf, simulatorSlot } from './protocol.ts';

const processChannel = fileChannel();
const simulator = simulatorSlot();

/** The condition must be true every time. A run in which it is not is `invalid`. */
export function always(condition: unknown, message: string, details?: unknown): void {
  report(always, 'always', condition, message, details);
}

/** The condition should be true at least once in a campaign, or the case is untested. */
export function sometimes(condition: unknown, message: string, details?: unknown): void {
  report(sometimes, 'sometimes', condition, message, details);
}

/** This line should run at least once in a campaign. */
export function reachable(message: string, details?: unknown): void {
  report(reachable, 'reachable', true, message, details);
}

/** This line must never run. A run in which it does is `invalid`. */
export function unreachable(message: string, details?: unknown): void {
  report(unreachable, 'unreachable', false, message, details);
}

/** True now and then while the nemesis `failpoint` acts: the caller then does what can go wrong. */
export function failpoint(name: string): boolean {
  return (simulator.channel ?? processChannel)?.fires(name) === true;
}

function report(
  assertion: (...given: never) => void,
  kind: AssertionKind,
  value: unknown,
  message: unknown,
  details: unknown,
): void {
  const channel = simulator.channel ?? processChannel;
  if (channel === undefined) return;
  // Plain JavaScript may pass anything.
  const text = typeof message === 'string' ? message : `${kind} without a message`;
  const condition = Boolean(value);
  const misuse = misuseOf(kind, value, message);
  // Misuses are deduplicated separately, so that a correct call with the same message cannot hide
  // one. They use the key (`reachable`, false), which no real assertion has.
  const isNewMisuse = misuse !== undefined && channel.isNew('reachable', misuse, false);
  if (!channel.isNew(kind, text, condition) && !isNewMisuse) return;
  channel.write(
    lineOf({ kind, condition, message: text, details, misuse, ...callSiteOf(assertion) }),
  );
}

function callSiteOf(assertion: (...given: never) => void): { file: string; line: number } {
  const holder: { stack?: unknown } = {};
  Error.captureStackTrace(holder, assertion);
  // The first frame of the stack: `at name (FILE:LINE:COLUMN)` or `at FILE:LINE:COLUMN`.
  const frame = /\n\s+at (?:.*? \()?(.*?):(\d+):\d+\)?(?:\n|$)/.exec(String(holder.stack));
  return { file: frame?.[1] ?? '', line: Number(frame?.[2] ?? 0) };
}
