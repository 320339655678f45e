/** The error that makes a run fall back from separate networks to the shared one. */
import { DspError } from '../../../core/errors.ts';

/** An error that another network may avoid. */
export class NeedsUsualNetwork extends DspError {
  readonly why: string;

  constructor(message: string, hint: string, why: string, cause?: unknown) {
    super('environment', message, { hint, cause });
    this.why = why;
  }
}
