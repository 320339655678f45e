/** Tests that read the public histories, and are skipped where that folder is missing. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe } from 'vitest';
import { isAvailable } from './needs.ts';
import { publicHistoriesFolder as folder } from './public-history-files.ts';

export const publicHistory = (...path: readonly string[]): string => join(folder, ...path);

/**
 * Vitest also runs the body of a skipped suite, so only its tests may read the files. The tag lets
 * `scripts/sum-tests.ts` tell these skipped tests from others.
 */
export function describePublicHistories(name: string, suite: () => void): void {
  const isThere = isAvailable('histories', existsSync(folder) ? undefined : `${folder} is missing`);
  describe.runIf(isThere)(name, { tags: 'histories' }, suite);
}
