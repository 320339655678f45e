/** Thrown when set-up reveals that this host cannot give nodes separate networks after all. */
import { DspError } from '../../../core/errors.ts';

export class NoSeparateNetworks extends DspError {
  readonly why: string;

  constructor(message: string, hint: string, why: string) {
    super('environment', message, { hint });
    this.why = why;
  }
}
