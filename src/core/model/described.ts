/** The description of a user-defined system, workload, model or checker. */
import { usageError } from '../errors.ts';

export interface Described {
  /** One sentence, for `dsp list`. */
  readonly description?: string;
}

/** Models and checkers may have any further fields, so no schema rejects this misnamed one. */
export function refuseSays(path: string, kind: string, defined: Described): void {
  if ('says' in defined)
    throw usageError(`${path}.says is not a field of a ${kind}`, 'description');
}
