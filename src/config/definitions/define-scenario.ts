/** `defineScenario`, apart from its schema, which is slow to load. */
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';

/** Adds types to a scenario. It is checked before its run starts. */
export const defineScenario = (scenario: ScenarioDefinition): ScenarioDefinition => scenario;
