import { describe, expect, test } from 'vitest';
import { nodeId } from '../../src/core/model/ids.ts';
import { simulatedNode } from '../../src/simulator/simulated-node.fixture.ts';
import { requestBatch } from '../patterns/request-batch/request-batch.ts';
import { requestPipeline } from '../patterns/request-pipeline/request-pipeline.ts';
import { forwarder, serveForwarded, type Forward, type Forwarder } from './forwarding.ts';
import type { ReplyCallbacks } from './leader-service.ts';
import type { ClientCall } from './requests.ts';

/** A follower that forwards requests to a leader, which replies to them when the test says so. */
function followerAndLeader() {
  const { env } = simulatedNode();
  const asked: ReplyCallbacks[] = [];
  const replies: unknown[] = [];
  const start = (incarnation: number): Forwarder<ClientCall> =>
    forwarder<ClientCall>(
      env(),
      { requestBatch, requestPipeline },
      {
        peer: nodeId(2),
        incarnation,
        batch: { itemsMax: 1, lingerMs: 0 },
        pipeline: { inFlightMax: 1, replyMsMax: 1000 },
        send(message: Forward<ClientCall>) {
          const service = {
            serve: (_: unknown, caller: ReplyCallbacks) => void asked.push(caller),
          };
          serveForwarded(service, message, (answer) => running.receive(answer));
          return true;
        },
      },
    );
  let running = start(1);
  return {
    asked,
    replies,
    request: (call: string) =>
      running.serve(
        { client: 'c', number: 1, call },
        { respond: (reply) => replies.push([call, reply]), refuse: () => {} },
      ),
    restart: () => void (running = start(2)),
  };
}

const reply = (value: string) => ({ ok: true, value }) as const;

describe('a request that a follower passed on', () => {
  test("gets the leader's reply", () => {
    const { request, asked, replies } = followerAndLeader();
    request('put');
    asked[0]!.respond(reply('to put'));
    expect(replies).toEqual([['put', reply('to put')]]);
  });

  test('does not get the reply to one from before the follower restarted', () => {
    const { request, restart, asked, replies } = followerAndLeader();
    request('put');
    restart();
    request('get');
    asked[0]!.respond(reply('to put'));
    expect(replies).toEqual([]);
    asked[1]!.respond(reply('to get'));
    expect(replies).toEqual([['get', reply('to get')]]);
  });
});
