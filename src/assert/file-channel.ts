/**
 * The channel through which a real (not simulated) process reports assertions and failpoints. Each
 * line is appended to a file synchronously, because the process may be killed at any moment.
 */
import { appendFileSync, readFileSync } from 'node:fs';
import {
  type AssertionChannel,
  type FailpointFault,
  failpointsVariable,
  firstOccurrenceFilter,
  isFiring,
  outputVariable,
} from './protocol.ts';

/** Returns undefined if the process does not run under dsp. */
export function fileChannel(): AssertionChannel | undefined {
  const output = process.env[outputVariable];
  const faultFile = process.env[failpointsVariable];
  if (!output) return undefined;
  const append = (line: string): boolean => {
    try {
      appendFileSync(output, `${line}\n`);
      return true;
    } catch (error) {
      process.stderr.write(`dsp-harness/assert cannot report ${line}: ${String(error)}\n`);
      return false;
    }
  };
  /** By failpoint: how often it was called while a fault was active. */
  const calls = new Map<string, number>();
  return {
    isNew: firstOccurrenceFilter(),
    write: append,
    fires(name) {
      const fault = faultFile ? readActiveFault(faultFile) : undefined;
      if (fault === undefined) return false;
      const call = (calls.get(name) ?? 0) + 1;
      calls.set(name, call);
      // A failpoint fires only if that could be recorded, so that the history shows every fault.
      return (
        isFiring(fault, name, `${fault.node}/${call}`) &&
        append(JSON.stringify({ dsp_failpoint: { name, atNs: Number(process.hrtime.bigint()) } }))
      );
    },
  };
}

/** Reads the active fault. It is read at every call, so that no failpoint fires after healing. */
function readActiveFault(path: string): (FailpointFault & { readonly node: string }) | undefined {
  try {
    const text = readFileSync(path, 'utf8');
    return text === '' ? undefined : (JSON.parse(text) as ReturnType<typeof readActiveFault>);
  } catch {
    return undefined;
  }
}
