/** The settings that `dsp init` writes for a service. The gallery runs with the same. */
import type { SettingsInput } from '../../config/schema.ts';

/**
 * Faults are short, because five kinds run at once and clients must still get work done. There are
 * enough clients that some are free when the others wait for a paused node.
 */
export const serviceSettings = {
  nemesis: ['lost-reply', 'restart', 'kill', 'pause', 'partition'],
  faultSeconds: [1, 1.5],
  calmSeconds: [2, 4],
  concurrency: 20,
  timeLimit: 15,
} satisfies SettingsInput;

/**
 * `image` has the application's language. One restart of Django or Spring Boot can use up the usual
 * time limit, which makes the run vacuous.
 */
export const timeLimitFor = (image = ''): number =>
  /^(python|ruby|eclipse-temurin):/.test(image) ? 60 : serviceSettings.timeLimit;
