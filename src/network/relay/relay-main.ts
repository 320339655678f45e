/** The relay as a program. Handles one call at a time, and exits with the controller. */
import { serveParent } from '../../core/host/rpc.ts';
import { createMutex } from '../links/mutex.ts';
import { createRelay } from './relay.ts';

const inTurn = createMutex();
// The gate's calls wait for each other's effects.
serveParent(createRelay(), (call, method) => (method === 'scheduler' ? call() : inTurn(call)));
