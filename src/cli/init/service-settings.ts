/** The settings that `dsp init` writes for a service. The gallery runs with the same. */
import type { SettingsInput } from '../../config/schema.ts';

/** A sweep derives its load and duration from the service. */
export const serviceSettings = { nemesis: ['sweep'] } satisfies SettingsInput;
