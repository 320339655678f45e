/**
 * Keeps the bytes of the callbacks in one execution, and delivers them again. A callback is an HTTP
 * call such as a webhook. Its copy is identical, so a signature stays valid.
 */
import { isServiceCall } from '../protocols/registry.ts';
import type { Clock } from '../../core/time.ts';
import type { OpenExchange } from '../taps/policy.ts';
import { ScheduledChannel, type TrackedStatement } from './channel.ts';
import type { StatementRecorder } from './statement-recorder.ts';

/** A longer request is not kept, and cannot be delivered again. */
const requestBytesMax = 2 ** 20;

const acknowledgement = Buffer.from(
  'HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}',
);

interface PartialRequest {
  readonly parts: Uint8Array[];
  length: number;
}

export class Callbacks {
  readonly #clock: Clock;
  readonly #recorder: StatementRecorder;
  readonly #incomplete = new Map<ScheduledChannel, PartialRequest>();
  readonly #bytes = new Map<TrackedStatement, Uint8Array>();

  constructor(clock: Clock, recorder: StatementRecorder) {
    this.#clock = clock;
    this.#recorder = recorder;
  }

  /** The callbacks that can be delivered again, the oldest first. */
  get kept(): TrackedStatement[] {
    return [...this.#bytes.keys()];
  }

  /** Takes a sender's data, and the recorded statements that it completes. */
  capture(
    channel: ScheduledChannel,
    bytes: Uint8Array,
    statements: readonly TrackedStatement[],
    endsRequest: boolean,
  ): void {
    if (channel.delivery === undefined || !isServiceCall(channel.tap.protocol)) return;
    const request = this.#incomplete.get(channel) ?? { parts: [], length: 0 };
    request.length += bytes.length;
    if (request.length <= requestBytesMax) request.parts.push(bytes);
    if (!endsRequest) return void this.#incomplete.set(channel, request);
    this.#incomplete.delete(channel);
    // The bytes of pipelined requests cannot be separated.
    const isAlone = statements.length === 1 && request.length <= requestBytesMax;
    if (isAlone && statements[0]!.facts.isCallback)
      this.#bytes.set(statements[0]!, Buffer.concat(request.parts));
  }

  /** Acknowledges a callback for its receiver, so that the sender continues with the next. */
  withhold({ channel, facts }: TrackedStatement): void {
    facts.handling = 'withheld';
    channel.tap.isBroken = true;
    channel.delivery!.respond(acknowledgement);
  }

  /** Sends a copy of the callback, which is recorded like any other. */
  async deliver(original: TrackedStatement): Promise<void> {
    const { tap, delivery } = original.channel;
    const { access, endOffset, identity } = original.decoded;
    const { protocol, from, to, connection, text, parameters } = original.decoded.exchange;
    const sent = { protocol: protocol!, from, to, connection, text, parameters };
    const exchange: OpenExchange['exchange'] = { ...sent, arrivedNs: this.#clock.now() };
    const decoded = { exchange, access, endOffset, identity, isInTransaction: false };
    // The copy has a connection of its own, and outlives the original's.
    const channel = new ScheduledChannel(tap, () => {});
    const copy = this.#recorder.trackDelivery(channel, decoded);
    copy.facts.handling = 'delivered';
    const status = await delivery!.resend(this.#bytes.get(original)!);
    if (status !== undefined) {
      exchange.endedNs = this.#clock.now();
      exchange.result = String(status);
      if (status >= 400) exchange.isError = true;
    }
    this.#recorder.pending.delete(copy);
    this.#recorder.markActive(undefined);
  }
}
