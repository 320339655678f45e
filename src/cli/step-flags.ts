/** The flags that stand for the options that select and repeat the steps of a sweep. */
import { Flags } from '@oclif/core';
import { usageError } from '../core/errors.ts';
import { sweepTries } from '../core/model/sweep-tries.ts';

export const stepFlags = {
  only: Flags.string({
    helpValue: 'kill:leader',
    summary: 'the steps of a sweep to run, comma-separated or repeated [all]',
    multiple: true,
    multipleNonGreedy: true,
    exclusive: ['scenario'],
  }),
  skip: Flags.string({
    helpValue: 'power-loss',
    summary: 'the steps or faults that a sweep leaves out, besides those of the option sweep.skip',
    multiple: true,
    multipleNonGreedy: true,
  }),
  tries: Flags.string({
    helpValue: '100',
    summary:
      'repeat the steps of --only or --scenario until one fails, or this many tries have passed [once]',
  }),
};

interface StepFlags {
  readonly only: readonly string[] | undefined;
  readonly skip: readonly string[] | undefined;
  readonly tries: string | undefined;
}

type Options = Readonly<Record<string, string>>;

/** `--skip` adds to a configured list, which may protect the system from a fault. */
export function stepOptions({ only, skip, tries }: StepFlags, configured: Options): Options {
  const skipped = configured['sweep.skip']?.split(',') ?? [];
  return {
    ...(only && { 'sweep.only': listOf('--only', only) }),
    ...(skip && { 'sweep.skip': listOf('--skip', [...skipped, ...skip]) }),
    ...(tries !== undefined && { [sweepTries]: tries }),
  };
}

function listOf(flag: string, values: readonly string[]): string {
  const names = values.flatMap((value) => value.split(',')).map((name) => name.trim());
  if (names.includes(''))
    throw usageError(`${flag}: a step's name is empty`, 'dsp sweep --list prints the steps');
  return [...new Set(names)].join();
}
