/** Plans for tests, by default of a small simulated run. */
import { builtIn } from './definitions.ts';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import type { Plan } from '../../core/model/plan.ts';
import { makePlan } from './plan.ts';

/** Takes settings as in a configuration file. */
export const simPlan = (config: object = {}): Plan =>
  makePlan(
    settingsFromConfig(
      configSchema.parse({ runtime: 'sim', nodes: 3, timeLimit: 2, seed: '1', ...config }),
    ),
    builtIn,
  );
