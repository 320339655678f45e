/** How a real process reports: it appends to a file at once, because it may be killed next. */
import { appendFileSync, readFileSync } from 'node:fs';
import {
  type Channel,
  type FailpointFault,
  failpointsVariable,
  firstTimes,
  isFiring,
  outputVariable,
} from './protocol.ts';

/** Undefined outside dsp. */
export function fileChannel(): Channel | undefined {
  const output = process.env[outputVariable];
  const control = process.env[failpointsVariable];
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
  const calls = new Map<string, number>();
  return {
    isNew: firstTimes(),
    write: append,
    fires(name) {
      const fault = control ? faultIn(control) : undefined;
      if (fault === undefined) return false;
      const call = (calls.get(name) ?? 0) + 1;
      calls.set(name, call);
      // A fault that the history would not show is not injected.
      return (
        isFiring(fault, name, `${fault.node}/${call}`) &&
        append(JSON.stringify({ dsp_failpoint: { name, atNs: Number(process.hrtime.bigint()) } }))
      );
    },
  };
}

/** Read at every call, so that none fires after healing. */
function faultIn(path: string): (FailpointFault & { readonly node: string }) | undefined {
  try {
    const text = readFileSync(path, 'utf8');
    return text === '' ? undefined : (JSON.parse(text) as ReturnType<typeof faultIn>);
  } catch {
    return undefined;
  }
}
