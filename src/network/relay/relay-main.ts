/** Runs the relay as a child process. It handles one call at a time, and exits with its parent. */
import { serveParent } from '../../core/host/rpc.ts';
import { createMutex } from '../links/mutex.ts';
import { createRelay } from './relay.ts';

const inTurn = createMutex();
// Calls of the scheduler must overlap, because one may wait for the effect of another.
serveParent(createRelay(), (call, method) => (method === 'scheduler' ? call() : inTurn(call)));
