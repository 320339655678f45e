/** An invalid entry of a history. For a file, the judge replaces its index with its line. */
import { DspError, type DspErrorOptions } from '../errors.ts';

export class EntryError extends DspError {
  readonly index: number;
  readonly problem: string;

  constructor(index: number, problem: string, options?: DspErrorOptions) {
    super('data', `entry ${index}: ${problem}`, options);
    this.index = index;
    this.problem = problem;
  }
}
