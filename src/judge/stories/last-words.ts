/**
 * For processes that run a user's code for a parent: writes the reason for an unexpected end as the
 * last line on stderr, where `startChild` reads it.
 */
import { writeSync } from 'node:fs';
import { refuseExit } from '../../config/sudden-exit.ts';
import { userPlaceIn } from '../../config/user-place.ts';
import { exitStatus, messageOf } from '../../core/errors.ts';

/** Stays active until this process ends. */
export function leaveLastWords(): void {
  refuseExit((place) => `${place} called process.exit()`);
  process.on('uncaughtException', (thrown: unknown) => {
    const place = thrown instanceof Error ? userPlaceIn(thrown.stack) : undefined;
    const where = place === undefined ? '' : `${place}: `;
    const [message = ''] = messageOf(thrown).split('\n', 1);
    writeSync(2, `${where}uncaught error: ${message}\n`);
    process.exit(exitStatus.harness);
  });
}
