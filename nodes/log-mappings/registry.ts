/** The shipped log mappings, by the name that `logs` takes in a system's definition. */
import type { LogMapping } from '../../src/core/seams/events.ts';

export const logMappings = {} satisfies Record<string, LogMapping>;
