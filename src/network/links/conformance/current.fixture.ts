/** Finds out whether the real server is 2.13 or newer. */
import { readFile } from 'node:fs/promises';
import { serverProgram } from '../server-program.ts';
import { realServer } from '../servers.fixture.ts';

/** A server built by `go install` reports its version as `git`, so this looks for the new toxic. */
export const realIsCurrent: boolean =
  realServer !== undefined &&
  (await readFile((await serverProgram(realServer.choice)).file)).includes('packet_loss');
