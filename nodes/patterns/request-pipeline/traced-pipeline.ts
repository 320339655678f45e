/**
 * Traces how many requests a pipeline has in flight. It counts them itself, from the requests and
 * answers, so that a pipeline without a bound cannot hide it.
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

  const sent = (number: number): void => {
    const count = inFlight.add(number).size;
    if (count < traceAt) return;
    traceAt = count > limit ? count * 2 : Math.min(count * 2, limit + 1);
    env.trace('requests-in-flight', { peer, count, limit });
  };

  return {
    ...pipeline,
    send: (transmit, request) =>
      pipeline.send((number) => {
        const isSent = transmit(number);
        if (isSent) sent(number);
        return isSent;
      }, request),
    receive(number, answer) {
      inFlight.delete(number);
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
