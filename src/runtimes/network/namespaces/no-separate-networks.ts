/** The error of a host that turns out to have no separate networks while they are being set up. */
import { DspError } from '../../../core/errors.ts';

export class NoSeparateNetworks extends DspError {
  readonly why: string;

  constructor(message: string, hint: string, why: string) {
    super('environment', message, { hint });
    this.why = why;
  }
}
