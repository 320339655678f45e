/**
 * What every fuzzer shares. Each draws its cases from a seed, so that a failure comes again; it
 * says the least case that fails, and keeps the file that was damaged by it.
 *
 * CI tries a fixed sample; CONTRIBUTING.md says how to search longer, and elsewhere.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { vi } from 'vitest';
import { commandFailureOf } from '../../src/cli/failure.ts';
import { exitStatus } from '../../src/core/errors.ts';
import { scaled } from '../support/size.ts';

const seed = Number(process.env['DSP_FUZZ_SEED'] ?? 1);

// A longer search may take longer.
vi.setConfig({ testTimeout: 240_000 * scaled(1) });

/** Tries so many cases at full size; each fails by what it throws. */
export async function fuzz<T extends [unknown, ...unknown[]]>(
  count: number,
  drawn: { [K in keyof T]: fc.Arbitrary<T[K]> },
  attempt: (...values: T) => unknown,
): Promise<void> {
  const property = fc.property(
    fc.tuple<T>(...drawn),
    async (values) => void (await attempt(...values)),
  );
  await fc.assert(property, { numRuns: scaled(count), seed });
}

/**
 * What bad input may come to: a result, or undefined where a sentence said what is wrong with it.
 * Any other failure is thrown, and its input kept.
 */
export async function told<T>(act: () => T | Promise<T>, input?: string): Promise<T | undefined> {
  try {
    return await act();
  } catch (thrown) {
    const { status, message } = commandFailureOf(thrown);
    if (status !== exitStatus.harness) return undefined;
    throw input === undefined ? thrown : new Error(`${message}; ${kept(input)}`, { cause: thrown });
  }
}

/** Writes the input to a file that stays, and says where. */
export function kept(input: string): string {
  const path = join((folder ??= mkdtempSync(join(tmpdir(), 'dsp-fuzz-failure-'))), 'input');
  writeFileSync(path, input);
  return `the last input that failed is ${path}`;
}

let folder: string | undefined;
