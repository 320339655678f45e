/**
 * Traces how many requests a pipeline has in flight. It counts them itself, from the requests and
 * replies, so that a pipeline without a bound cannot hide it. It also traces numbers that are
 * reused, and replies that reach another request than their own.
 */
import type { Env } from '../../sdk/env.ts';
import type {
  MakeRequestPipeline,
  RequestPipeline,
  RequestPipelineOptions,
} from './request-pipeline.ts';

/** `part` creates the pipeline to wrap: the correct one, or one with a planted bug. */
export function tracedPipeline<Response>(
  env: Pick<Env, 'after' | 'monotonicNow' | 'trace'>,
  part: MakeRequestPipeline,
  options: RequestPipelineOptions,
): RequestPipeline<Response> {
  const { peer, inFlightMax: limit } = options;
  const pipeline = part<Response>(env, options);
  const inFlight = new Set<number>();
  /** The count at which the next event is traced. It doubles, to keep the trace short. */
  let traceAt = 1;
  let highestSentNumber = 0;
  /** The number of the reply that is being delivered. */
  let receivedNumber = 0;

  const noteSent = (number: number): void => {
    if (number <= highestSentNumber) env.trace('number-reused', { peer, request: number });
    highestSentNumber = Math.max(highestSentNumber, number);
    const count = inFlight.add(number).size;
    if (count < traceAt) return;
    // Never skip `limit + 1`, so that the first request over the limit is always traced.
    traceAt = count > limit ? count * 2 : Math.min(count * 2, limit + 1);
    env.trace('requests-in-flight', { peer, count, limit });
  };

  return {
    ...pipeline,
    send(transmit, request) {
      let sentNumber = 0;
      const receive = (response: Response): void => {
        if (receivedNumber !== sentNumber)
          env.trace('answer-mismatched', { peer, answer: receivedNumber, request: sentNumber });
        request.receive(response);
      };
      const tracedTransmit = (number: number): boolean => {
        sentNumber = number;
        const isSent = transmit(number);
        if (isSent) noteSent(number);
        return isSent;
      };
      return pipeline.send(tracedTransmit, {
        receive,
        overdue: (number) => request.overdue(number),
      });
    },
    receive(number, response) {
      inFlight.delete(number);
      receivedNumber = number;
      pipeline.receive(number, response);
    },
    cancel(number) {
      inFlight.delete(number);
      pipeline.cancel(number);
    },
    cancelAll() {
      inFlight.clear();
      pipeline.cancelAll();
    },
  };
}
