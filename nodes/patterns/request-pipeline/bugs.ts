/** Wrong on purpose: pipelines that mix up replies, or never stop sending. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import {
  requestPipeline,
  type MakeRequestPipeline,
  type RequestPipeline,
} from './request-pipeline.ts';

export const requestPipelineBugs = {
  'match-by-arrival-order': {
    mistake: 'matches each response to its oldest request',
    shows: { under: ['partition', 'kill'], as: ['not-linearizable'] },
    part: <Response>(...args: Parameters<MakeRequestPipeline>): RequestPipeline<Response> => {
      const pipeline = requestPipeline<Response>(...args);
      let sent: number[] = [];
      return {
        ...pipeline,
        send: (transmit, request) =>
          pipeline.send((number) => transmit(number) && sent.push(number) > 0, request),
        receive: (_number, response) => pipeline.receive(sent.shift() ?? 0, response),
        cancelAll() {
          sent = [];
          pipeline.cancelAll();
        },
      };
    },
  },
  'unbounded-in-flight': {
    mistake: 'sends every request immediately, without a limit on outstanding ones',
    shows: { under: ['partition', 'pause'], as: ['requests-in-flight-are-bounded'] },
    part: (env, options) =>
      requestPipeline(env, { ...options, inFlightMax: Number.POSITIVE_INFINITY }),
  },
  /**
   * redis-py returned a connection to its pool when a command was cancelled, before its reply had
   * arrived; the next command received it. On 20 March 2023 ChatGPT showed users the data of
   * others. Source: github.com/redis/redis-py/issues/2624.
   */
  'cancelled-leaves-answer': {
    mistake: 'reuses the number of a cancelled request, so that the next one may get its response',
    // Requests are cancelled when they expire. The expiry is short, so that many replies arrive too
    // late.
    shows: {
      under: ['pause', 'slow-disk'],
      as: ['not-linearizable'],
      options: { 'request-expiry-ms': '300' },
    },
    part: <Response>(...args: Parameters<MakeRequestPipeline>): RequestPipeline<Response> => {
      const pipeline = requestPipeline<Response>(...args);
      /** Numbers that were cancelled, and may be reused. */
      const free: number[] = [];
      /** By the number that was sent, the request that uses it now. */
      const owners = new Map<number, number>();
      return {
        ...pipeline,
        send: (transmit, request) =>
          pipeline.send((owner) => {
            const number = free[0] ?? owner;
            if (!transmit(number)) return false;
            free.shift();
            owners.set(number, owner);
            return true;
          }, request),
        receive(number, response) {
          const owner = owners.get(number) ?? 0;
          owners.delete(number);
          pipeline.receive(owner, response);
        },
        cancel(number) {
          free.push(number);
          pipeline.cancel(owners.get(number) ?? 0);
        },
      };
    },
  },
} satisfies PlantedBugs<MakeRequestPipeline>;
