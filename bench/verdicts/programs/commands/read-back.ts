/** An ordinary test, which fails whenever the node is down. */
import { add, always, countLost } from './calls.ts';

await add();
always('acknowledged elements are listed', (await countLost()) === 0);
