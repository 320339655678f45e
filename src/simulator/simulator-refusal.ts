/** A usage error that only the simulator gives: the same system may run as real processes. */
import { present } from '../core/data/present.ts';
import { DspError } from '../core/errors.ts';

export class SimulatorRefusal extends DspError {
  constructor(problem: string, hint?: string) {
    super('usage', `--runtime sim: ${problem}`, present({ hint }));
  }
}
