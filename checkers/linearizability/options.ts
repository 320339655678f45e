/** Creates the linearizability checker from options that are plain data. */
import { usageError } from '../../src/core/errors.ts';
import { nearestHint } from '../../src/core/text/nearest.ts';
import {
  atomOption,
  type RawCheckerOptions,
  type OptionReader,
  readCheckerOptions,
  booleanOption,
} from '../claims/options.ts';
import type { NamedChecker } from '../spec.ts';
import { linearizable } from './checker.ts';
import { engineNames } from './engines.ts';
import { modelNames } from './models/registry.ts';

/** Throws a `usage` error without a model, and for an unknown option or an invalid value. */
export function linearizableFrom(rawOptions: RawCheckerOptions): NamedChecker {
  const { model, ...options } = readCheckerOptions('linearizable', rawOptions, {
    model: oneKnown(modelNames),
    initial: atomOption,
    nilMatchesAny: booleanOption,
    staleReads: booleanOption,
    failedIsEvidence: booleanOption,
    counterexamples: booleanOption,
    engine: oneKnown(engineNames),
  });
  if (model === undefined)
    throw usageError(
      'the checker linearizable needs a model',
      `name one with --model ${modelNames.join('|')}`,
    );
  return linearizable(model, options);
}

function oneKnown<Name extends string>(names: readonly Name[]): OptionReader<Name> {
  return (_, option, value) => {
    if ((names as readonly unknown[]).includes(value)) return value as Name;
    const shown = typeof value === 'string' ? value : JSON.stringify(value);
    throw usageError(`--${option}: ${shown} is not known`, nearestHint(shown, names));
  };
}
