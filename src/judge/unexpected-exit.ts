/**
 * For child processes that run a user's code: writes the reason for an unexpected exit as the last
 * line on stderr, where the parent's `startChild` reads it.
 */
import { writeSync } from 'node:fs';
import { refuseExit } from '../config/sudden-exit.ts';
import { userCallSiteIn } from '../config/user-call-site.ts';
import { exitStatus, messageOf } from '../core/errors.ts';

/** Stays active until this process ends. */
export function reportUnexpectedExit(): void {
  refuseExit((callSite) => `${callSite} called process.exit()`);
  process.on('uncaughtException', (thrown: unknown) => {
    const callSite = thrown instanceof Error ? userCallSiteIn(thrown.stack) : undefined;
    const location = callSite === undefined ? '' : `${callSite}: `;
    const [message = ''] = messageOf(thrown).split('\n', 1);
    writeSync(2, `${location}uncaught error: ${message}\n`);
    process.exit(exitStatus.harness);
  });
}
