/**
 * Traces how many requests a pipeline has in flight. It counts them itself, from the requests and
 * answers, so that a pipeline without a bound cannot hide it. It also traces numbers that are
 * reused, and answers that reach another request than their own.
 */
import type { Env } from '../../sdk/env.ts';
import type {
  MakeRequestPipeline,
  RequestPipeline,
  RequestPipelineOptions,
} from './request-pipeline.ts';

export function tracedPipeline<Answer>(
  env: Pick<Env, 'after' | 'monotonicNow' | 'trace'>,
  part: MakeRequestPipeline,
  options: RequestPipelineOptions,
): RequestPipeline<Answer> {
  const { peer, inFlightMax: limit } = options;
  const pipeline = part<Answer>(env, options);
  const inFlight = new Set<number>();
  let traceAt = 1;
  let highest = 0;
  let answered = 0;

  const sent = (number: number): void => {
    if (number <= highest) env.trace('number-reused', { peer, request: number });
    highest = Math.max(highest, number);
    const count = inFlight.add(number).size;
    if (count < traceAt) return;
    traceAt = count > limit ? count * 2 : Math.min(count * 2, limit + 1);
    env.trace('requests-in-flight', { peer, count, limit });
  };

  return {
    ...pipeline,
    send(transmit, request) {
      let own = 0;
      const receive = (answer: Answer): void => {
        if (answered !== own)
          env.trace('answer-mismatched', { peer, answer: answered, request: own });
        request.receive(answer);
      };
      const tracedTransmit = (number: number): boolean => {
        own = number;
        const isSent = transmit(number);
        if (isSent) sent(number);
        return isSent;
      };
      return pipeline.send(tracedTransmit, {
        receive,
        overdue: (number) => request.overdue(number),
      });
    },
    receive(number, answer) {
      inFlight.delete(number);
      answered = number;
      pipeline.receive(number, answer);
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
