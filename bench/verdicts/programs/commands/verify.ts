/** An ordinary test, which reports a wrong result only by its exit status. */
import { add, countLost } from './calls.ts';

await add();
process.exitCode = (await countLost()) === 0 ? 0 : 1;
