/**
 * Forwards a follower's client requests to the leader, and the leader's replies back: in batches,
 * with several batches in flight.
 *
 * A restarted follower numbers its batches from 1 again, and the reply to an old batch may still
 * arrive:
 *   the leader appends the put of batch 2, but has no quorum yet; the follower restarts and sends
 *     another batch 2, a get;
 *   the quorum is back, and the put is acknowledged: the get would return the put's reply.
 * So a reply includes the incarnation (the number of the node's start) that sent the batch.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import type {
  ItemResult,
  MakeRequestBatch,
  RequestBatch,
} from '../patterns/request-batch/request-batch.ts';
import { tracedBatch } from '../patterns/request-batch/traced-batch.ts';
import type {
  MakeRequestPipeline,
  RequestPipeline,
} from '../patterns/request-pipeline/request-pipeline.ts';
import { tracedPipeline } from '../patterns/request-pipeline/traced-pipeline.ts';
import type { Env } from '../sdk/env.ts';
import type { LeaderService } from './leader-service.ts';
import type { ClientCall, ClientReply, ClientRequest } from './requests.ts';

export interface Forward<C extends ClientCall> {
  readonly kind: 'forward';
  /** The sender's incarnation. The reply repeats it. */
  readonly incarnation: number;
  /** Numbers the batches of this incarnation. The reply repeats it. */
  readonly batch: number;
  readonly requests: readonly ClientRequest<C>[];
}

export interface Forwarded {
  readonly kind: 'forwarded';
  readonly incarnation: number;
  readonly batch: number;
  /** One result per request, in the same order. */
  readonly results: readonly ItemResult<ClientReply>[];
}

export type ForwardingMessage<C extends ClientCall> = Forward<C> | Forwarded;

/** Serves requests by forwarding them to a peer. */
export interface Forwarder<C extends ClientCall> extends LeaderService<C> {
  /** Receives the peer's reply to a batch. */
  receive(message: Forwarded): void;
  /** Called for a new connection to the peer: messages sent on the previous one may be lost. */
  reconnected(): void;
}

export interface ForwarderOptions<C extends ClientCall> {
  readonly peer: NodeId;
  readonly incarnation: number;
  /** A batch is sent when it has `itemsMax` requests, or its first has waited for `lingerMs`. */
  readonly batch: { readonly itemsMax: number; readonly lingerMs: number };
  /** How many batches may await their reply, and after how long one is given up as lost. */
  readonly pipeline: { readonly inFlightMax: number; readonly replyMsMax: number };
  /** Sends if the connection is open; returns false if nothing was sent. */
  readonly send: (message: Forward<C>) => boolean;
}

/** The constructors of batch and pipeline. They are passed in, so that `--bug` can replace them. */
export interface ForwarderParts {
  readonly requestBatch: MakeRequestBatch;
  readonly requestPipeline: MakeRequestPipeline;
}

/**
 * The follower's side: collects requests into batches, and sends these through a pipeline, which
 * numbers them and matches the replies. The `traced…` wrappers only add trace events.
 */
export function forwarder<C extends ClientCall>(
  env: Env,
  parts: ForwarderParts,
  {
    peer,
    incarnation,
    batch: limits,
    pipeline: { inFlightMax, replyMsMax },
    send,
  }: ForwarderOptions<C>,
): Forwarder<C> {
  const pipeline: RequestPipeline<Forwarded['results']> = tracedPipeline(
    env,
    parts.requestPipeline,
    { peer, inFlightMax, replyMsMax },
  );
  const batches: RequestBatch<ClientRequest<C>, ClientReply> = tracedBatch(
    env,
    parts.requestBatch,
    peer,
    {
      ...limits,
      hasRoom: () => pipeline.hasRoom(),
      send: (requests, { receive, lost }) =>
        pipeline.send((batch) => send({ kind: 'forward', incarnation, batch, requests }), {
          receive,
          overdue(number) {
            pipeline.cancel(number);
            lost();
          },
        }),
    },
  );
  return {
    serve: (request, { respond, refuse }) =>
      batches.add(request, (result) =>
        result.kind === 'answered' ? respond(result.reply) : refuse(result.code),
      ),
    receive(message) {
      if (message.incarnation === incarnation) pipeline.receive(message.batch, message.results);
    },
    reconnected() {
      batches.clear();
      pipeline.cancelAll();
    },
  };
}

/**
 * On the leader: serves each request of a batch, and replies when all are done. If the leader is
 * deposed first, the batch gets no reply, and its sender retries with the next leader.
 */
export function serveForwarded<C extends ClientCall>(
  service: LeaderService<C>,
  { incarnation, batch, requests }: Forward<C>,
  sendBack: (reply: Forwarded) => void,
): void {
  const results: ItemResult<ClientReply>[] = [];
  let unfinishedCount = requests.length;
  requests.forEach((request, index) => {
    const done = (result: ItemResult<ClientReply>): void => {
      results[index] = result;
      unfinishedCount--;
      if (unfinishedCount === 0) sendBack({ kind: 'forwarded', incarnation, batch, results });
    };
    service.serve(request, {
      respond: (reply) => done({ kind: 'answered', reply }),
      refuse: (code) => done({ kind: 'refused', code }),
    });
  });
}
