/** Forwards the clients' requests to the queue. */
import { serve } from '../../programs/shared/serve.ts';
import { callQueue } from './call-queue.ts';
import type { QueueRequest } from './queue.ts';

serve<QueueRequest>((request, reply) => {
  callQueue(request).then(
    (body) => reply(200, body),
    () => reply(503, 'the queue is unavailable'),
  );
});
