/** Fails if an acknowledged element is gone. */
import { countLost } from './calls.ts';

const lost = await countLost();
console.log(`${lost} acknowledged elements are gone`);
process.exitCode = lost === 0 ? 0 : 1;
