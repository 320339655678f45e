/**
 * A checker with its specification: the name and options from which another process can recreate
 * it. A checker that has custom functions has no specification.
 */
import type { Checker, CheckerSpec } from '../src/core/seams/checker.ts';

export interface NamedChecker extends Checker {
  readonly spec?: CheckerSpec;
}
