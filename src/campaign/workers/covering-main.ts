/** A worker that counts the coverage of simulated nodes: it starts V8's counters first. */
import { startCounting } from '../../runtimes/coverage/session.ts';

await startCounting();
await import('./worker-main.ts');
