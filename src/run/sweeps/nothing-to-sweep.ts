/** The error of a sweep that has no step. `dsp try` then runs without faults. */
import { DspError } from '../../core/errors.ts';

export class NothingToSweep extends DspError {
  constructor(why = 'no role allows faults') {
    super('usage', `--nemesis: sweep has no fault to try: ${why}`, { hint: '--nemesis none' });
  }
}
