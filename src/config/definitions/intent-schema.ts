/** Validates `effects`, in a workload or at the top of a configuration. */
import { z } from 'zod';
import { type EffectIntents, intentNames } from '../../core/model/intent.ts';
import type { LoadedConfig } from '../load.ts';
import { checkDefinition, is } from './check-definition.ts';

function isIntent(value: unknown): boolean {
  const all: unknown[] = [value].flat();
  const areKnown = all.length > 0 && all.every((each) => intentNames.some((name) => name === each));
  return areKnown && !(all.includes('required') && all.includes('optional'));
}

export const intentsSchema = z.record(
  z.string(),
  is(
    "'required', 'optional', 'at-least-once' or 'repaired-later', or a list of those that agree",
    isIntent,
  ),
  { error: "an object such as { audit_log: 'optional' }" },
);

/** The declarations that hold for all workloads and for recorded traffic. */
export function sharedIntentsIn({ name, effects = {} }: LoadedConfig): EffectIntents {
  checkDefinition(z.object({ effects: intentsSchema }), `${name}:`, 'configuration', { effects });
  return effects as EffectIntents;
}
