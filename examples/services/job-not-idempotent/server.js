/** Refunds, with Fastify and BullMQ. A request only adds a job; the bug is in worker.js. */
import Fastify from 'fastify';
import { openQueue } from '../shared/queue.js';

const refunds = openQueue('refunds');
const app = Fastify();

app.post('/customers/:customer/refunds', async (request, reply) => {
  const data = { customer: request.params.customer, refund: request.body.id };
  // ioredis sends a command again if its reply was lost. The job's id makes that harmless.
  await refunds.add('refund', data, { jobId: `refund-${data.refund}` });
  return reply.code(202).send(data);
});

await app.listen({ host: '0.0.0.0', port: 3000 });
