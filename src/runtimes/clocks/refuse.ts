/** Throws an error that names the program if the clock of any process cannot be skewed. */
import { environmentError } from '../../core/errors.ts';
import { omitClockNemesisHint, type ProcessClock } from './messages.ts';

export function refuseUnchangeable(all: readonly ProcessClock[]): void {
  for (const { node, name, obstacle } of all) {
    const cannot = `the clock of ${node} cannot be changed:`;
    if (obstacle === 'denied')
      throw environmentError(
        `${cannot} this user may not trace ${name}`,
        'run dsp as root; in a container, add --cap-add SYS_PTRACE',
      );
    if (obstacle === 'foreign')
      throw environmentError(
        `${cannot} ${name} is not a 64-bit program with a vDSO`,
        omitClockNemesisHint,
      );
  }
}
