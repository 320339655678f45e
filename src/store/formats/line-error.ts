/** A `data` error that knows the line of the file in which it was found. */
import { DspError } from '../../core/errors.ts';

export class LineError extends DspError {
  readonly line: number;

  constructor(source: string, line: number, problem: string, hint?: string) {
    super('data', `${source}:${line}: ${problem}`, hint === undefined ? {} : { hint });
    this.line = line;
  }
}
