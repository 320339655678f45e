/**
 * Public histories with known verdicts, which are not ours to ship: tests read them where the
 * folder stands beside the checkout, as it does in CI.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { isAvailable } from './needs.ts';

const folder = fileURLToPath(new URL('../../../shared/histories', import.meta.url));

export const publicHistory = (...path: readonly string[]): string => join(folder, ...path);

/** Vitest also runs the body of a skipped suite, and these read their files there. */
export function describePublicHistories(name: string, suite: () => void): void {
  const isThere = isAvailable('histories', existsSync(folder) ? undefined : `${folder} is missing`);
  // It has the same name whether it runs or is skipped, so that CI can compare its steps.
  test.runIf(isThere)(`${name}: the folder has files`, () => {
    expect(readdirSync(folder)).not.toEqual([]);
  });
  if (isThere) describe(name, suite);
}
