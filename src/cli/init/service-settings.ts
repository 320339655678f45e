/**
 * The settings that `dsp init` writes for a service. dsp's gallery of example services runs with
 * the same.
 */
import type { SettingsInput } from '../../config/schema.ts';

/**
 * A sweep tries each fault in turn. It derives its load and duration from the service, so no other
 * setting is needed.
 */
export const serviceSettings = { nemesis: ['sweep'] } satisfies SettingsInput;
