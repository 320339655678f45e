/**
 * A simulated link: the traffic from one host to another, over all connections between them. Faults
 * have the same effect as with Toxiproxy (`src/network/links/faults.ts`), but apply to frames
 * (whole messages or writes) instead of bytes.
 *
 * The latency of a frame depends only on its link and the moment at which it is sent, never on
 * other traffic. So when an operation is left out of a run, as `dsp shrink` does, all other frames
 * keep their latencies.
 */
import type { HostId } from '../../core/model/ids.ts';
import type { Random } from '../../core/random.ts';
import type { LinkFault, LinkFaultKind } from '../../core/seams/runtime.ts';
import type { NetworkConditions } from '../conditions.ts';

/** The host of a process. `controller` is dsp itself, whose connections get no injected faults. */
export type SimulatedHostId = HostId | 'controller';

type FaultsByKind = { readonly [Kind in LinkFaultKind]: FaultOf<Kind> | undefined };
type FaultOf<Kind> = Extract<LinkFault, { readonly kind: Kind }>;

/** A slow frame takes up to this many times the normal latency. */
const slowFactor = 10;
/** A longer delay is meant to hold messages until it is removed. */
const dialDelayMsMax = 1000;
const usPerMs = 1000;

/**
 * Converts the map to an object. The object always has all fields, because they are read for every
 * frame, which V8 does fastest if the shape never changes.
 */
function byKind(faults: ReadonlyMap<LinkFaultKind, LinkFault>): FaultsByKind {
  const of = <Kind extends LinkFaultKind>(kind: Kind) =>
    faults.get(kind) as FaultOf<Kind> | undefined;
  return {
    blackhole: of('blackhole'),
    disconnect: of('disconnect'),
    delay: of('delay'),
    limit: of('limit'),
    slice: of('slice'),
    reset: of('reset'),
    break: of('break'),
  };
}

export class SimulatedLink {
  readonly from: SimulatedHostId;
  readonly to: SimulatedHostId;
  /** Whether anything but a probe has dialled over it or sent a datagram. */
  wasUsed = false;
  readonly #conditions: NetworkConditions;
  // One random source for each decision. `fractionAt(time)` depends only on the source and time.
  readonly #latency: Random;
  readonly #slow: Random;
  readonly #jitter: Random;
  readonly #replies: Random;
  readonly #datagrams: Random;
  readonly #installed = new Map<LinkFaultKind, LinkFault>();
  #faults = byKind(this.#installed);

  constructor(
    from: SimulatedHostId,
    to: SimulatedHostId,
    random: Random,
    conditions: NetworkConditions,
  ) {
    this.from = from;
    this.to = to;
    this.#conditions = conditions;
    const linkRandom = random.fork(`${from}→${to}`);
    this.#latency = linkRandom.fork('usual');
    this.#slow = linkRandom.fork('slow');
    this.#jitter = linkRandom.fork('jitter');
    this.#replies = linkRandom.fork('replies');
    this.#datagrams = linkRandom.fork('datagrams');
  }

  /** The active faults; at most one of each kind. */
  get faults(): FaultsByKind {
    return this.#faults;
  }

  get faultKinds(): readonly LinkFaultKind[] {
    return [...this.#installed.keys()];
  }

  install(fault: LinkFault): void {
    this.#installed.set(fault.kind, fault);
    this.#faults = byKind(this.#installed);
  }

  heal(kind: LinkFaultKind): void {
    if (this.#installed.delete(kind)) this.#faults = byKind(this.#installed);
  }

  /** Whether a fault holds frames back for longer than the network's conditions do. */
  get isSlow(): boolean {
    return this.#faults.delay !== undefined || this.#faults.limit !== undefined;
  }

  /** Whether a fault may lose frames. */
  get isLossy(): boolean {
    const { blackhole, reset, break: limited } = this.#faults;
    return (blackhole ?? reset ?? limited) !== undefined;
  }

  /** Whether a fault depends on the size of frames, which is costly to compute. */
  get needsSizes(): boolean {
    return this.#faults.slice !== undefined || this.#faults.limit !== undefined;
  }

  /** The latency of a frame that is sent at `nowMs`. */
  transitMs(nowMs: number, bytes: number): number {
    const nowUs = Math.round(nowMs * usPerMs);
    const { delay, slice } = this.#faults;
    let transitMs = this.#latencyMs(nowUs);
    if (delay !== undefined) {
      const jitterMs = (this.#jitter.fractionAt(nowUs) * 2 - 1) * delay.jitterMs;
      transitMs += Math.max(0, delay.latencyMs + jitterMs);
    }
    if (slice !== undefined) {
      const slices = Math.max(1, Math.ceil(bytes / slice.bytesAverage));
      transitMs += ((slices - 1) * slice.delayUs) / usPerMs;
    }
    return transitMs;
  }

  /** A link that holds messages still accepts connections, as a proxy does. */
  dialMs(nowMs: number): number {
    const isHeld = (this.#faults.delay?.latencyMs ?? 0) > dialDelayMsMax;
    return isHeld ? this.#latencyMs(Math.round(nowMs * usPerMs)) : this.transitMs(nowMs, 0);
  }

  /** How long a frame of this size occupies a link with limited bandwidth; 0 without a limit. */
  sendingMs(bytes: number): number {
    // Kilobytes per second equal bytes per millisecond.
    const { limit } = this.#faults;
    return limit === undefined ? 0 : bytes / limit.kilobytesPerSec;
  }

  /** The random fraction that decides whether a reply that arrives at `nowMs` is lost. */
  replyFraction(nowMs: number): number {
    return this.#replies.fractionAt(Math.round(nowMs * usPerMs));
  }

  /** Drawn in turn and not by time, or copies that are sent at once would all share one fate. */
  losesDatagram(share: number): boolean {
    return this.#datagrams.chance(share);
  }

  #latencyMs(nowUs: number): number {
    const { latencyMsMin, latencyMsMax, slowShare } = this.#conditions;
    const baseMs = latencyMsMin + this.#latency.fractionAt(nowUs) * (latencyMsMax - latencyMsMin);
    const slowRoll = slowShare === 0 ? 1 : this.#slow.fractionAt(nowUs);
    // The frame is slow if the roll is below `slowShare`. `slowRoll / slowShare` is then uniform
    // between 0 and 1, so the same roll also chooses how slow.
    return slowRoll < slowShare ? baseMs * (1 + (slowRoll / slowShare) * (slowFactor - 1)) : baseMs;
  }
}
