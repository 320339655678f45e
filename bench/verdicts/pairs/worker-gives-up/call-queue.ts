/** The client of `queue.ts`. */
import { call } from '../../programs/shared/client.ts';
import type { QueueRequest } from './queue.ts';

export const callQueue = (request: QueueRequest): Promise<unknown> =>
  call({ host: 'queue', port: 8080 }, request, AbortSignal.timeout(1000));
