/** Updates `test/fixtures/locks` after a change to the dependencies of a fixture or an example. */
import { lockedFolders, updateLock } from '../test/support/locked-packages.ts';

await Promise.all(lockedFolders().map(updateLock));
