/**
 * Tells a failure of the tools through which dsp starts a node from an exit of the node.
 *
 * Each tool replaces itself with the next, so an exit status does not say which one has ended. But
 * a tool that fails writes one error under its own name, and the node has then written nothing.
 */
import { type DspError, environmentError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';

const tools = 'unshare|nsenter|setpriv|prlimit|mount|umount|chroot|pivot_root|hostname|seccomp';

/** The tools' own errors, and those of the shells and the clock tracer's launcher between them. */
const toolError = new RegExp(
  String.raw`^(${tools}): |: \d+: (Cannot fork|exec: (${tools}): )|^cannot execute (${tools})$`,
);

/** A program that is missing or not executable is the node's, and has its own advice. */
const missingProgram = new RegExp(`failed to (execute|run command) (?!(${tools}):)`);

/** `outputs` are stderr and stdout since the launch. Undefined if the node itself has exited. */
export function launcherFailure(node: NodeId, outputs: readonly string[]): DspError | undefined {
  const [stderr = '', stdout = ''] = outputs;
  // `mount` adds an indented line of advice.
  const [line = '', ...others] = stderr.split('\n').filter((each) => /^\S/.test(each));
  if (stdout !== '' || others.length > 0) return undefined;
  if (!toolError.test(line) || missingProgram.test(line)) return undefined;
  return environmentError(
    `dsp could not launch node ${node}: ${line}`,
    "this is a failure of the host and not of the node; check the host's limits on processes, memory and namespaces",
  );
}
