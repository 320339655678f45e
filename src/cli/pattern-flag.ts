/**
 * Defines the flag `--pattern`. It is separate from `select-pattern.ts`, which loads every fault
 * and runtime.
 */
import { Flags } from '@oclif/core';
import { patternNames } from '../../nodes/patterns/registry.ts';

/** `options` is used for shell completion and for the nearest valid name. */
export const patternFlag = (summary: string) =>
  Flags.string({ options: [...patternNames], helpValue: 'quorum', summary });
