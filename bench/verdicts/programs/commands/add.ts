/** Errors are expected under faults, so it always exits with 0. */
import { add } from './calls.ts';

await add().catch(console.error);
