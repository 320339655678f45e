/** A last check that removes an element, which any later command would miss. */
import { call, countLost } from './calls.ts';

process.exitCode = (await countLost()) === 0 ? 0 : 1;
const [oldest] = (await call({ method: 'GET' })) as string[];
if (process.exitCode === 0) await call({ method: 'DELETE', body: oldest! });
