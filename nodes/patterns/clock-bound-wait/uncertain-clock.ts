/**
 * A clock that knows its own error: it returns an interval that contains the true time.
 *
 * A node cannot know how wrong its host's clock is. It is configured with the stated error, a bound
 * that holds for most clocks, and asks the other members for their clock readings. When a majority,
 * itself included, is within some distance of its own clock, at least one of these is also among
 * the majority that is right. So its own clock is wrong by at most the distance plus the stated
 * error.
 *
 * Between two measurements it advances with the monotonic clock, which does not jump, and the error
 * grows, because that clock may run fast or slow. Without replies from a majority the interval
 * keeps growing. A measurement that would make the interval larger is ignored.
 * Source: Marzullo, Owicki 1983, "Maintaining the Time in a Distributed System".
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';
import type { ClockReply } from '../../sdk/wire.ts';

/** Contains the true time, in milliseconds since 1970. */
export interface TimeInterval {
  readonly earliestMs: number;
  readonly latestMs: number;
}

export interface UncertainClock {
  /** Undefined until a majority of the clocks has been compared. */
  interval(): TimeInterval | undefined;
  /** The reading of the other node's clock, and when this node asked for it. */
  receive(from: NodeId, reply: Pick<ClockReply, 'askedMs' | 'wallMs'>): void;
}

export interface UncertainClockOptions {
  readonly others: readonly NodeId[];
  /** The maximum error of most members' clocks. */
  readonly statedErrorMs: number;
  /** Asks a node for its clock; `askedMs` identifies the request. */
  readonly ask: (to: NodeId, askedMs: number) => unknown;
}

export type MakeUncertainClock = typeof uncertainClock;

/**
 * Maximum rate error of a monotonic clock, as a share. It is the most that the nemesis `clock`
 * injects; good hosts are a thousand times better.
 */
export const rateErrorMax = 0.25;

/** How often the other clocks are compared. */
const periodMs = 100;

/** One round of comparisons. It begins with a reading of this node's monotonic and wall clocks. */
interface Measurement {
  readonly monotonicMs: MonotonicTimeMs;
  readonly wallMs: number;
  /** The most time that can have passed between the readings `monotonicMs` and `wallMs`. */
  readonly apartMs: number;
  /** Maximum distance of each clock from this node's own. */
  readonly distancesMs: Map<NodeId, number>;
}

/** Asks the others immediately. */
export function uncertainClock(
  env: Pick<Env, 'node' | 'wallNow' | 'monotonicNow' | 'after'>,
  { others, statedErrorMs, ask }: UncertainClockOptions,
): UncertainClock {
  const majority = Math.floor((others.length + 1) / 2) + 1;
  /** The round that still collects replies. */
  let newest: Measurement | undefined;
  /** The round with the smallest error, from which the interval is computed. */
  let best: Measurement | undefined;

  /** The error bound that a measurement gives now; infinite until a majority has replied. */
  const errorMsOf = ({ monotonicMs, apartMs, distancesMs }: Measurement): number => {
    // The distance within which a majority of the clocks lies.
    const [distanceMs = Infinity] = [...distancesMs.values()]
      .toSorted((a, b) => a - b)
      .slice(majority - 1);
    const growthMs = (env.monotonicNow() - monotonicMs) * rateErrorMax;
    return distanceMs + statedErrorMs + apartMs + growthMs;
  };
  const recordDistance = (measurement: Measurement, node: NodeId, distanceMs: number): void => {
    measurement.distancesMs.set(node, distanceMs);
    const errorMs = errorMsOf(measurement);
    if (errorMs < (best === undefined ? Infinity : errorMsOf(best))) best = measurement;
  };
  const measure = (): void => {
    const monotonicMs = env.monotonicNow();
    const wallMs = env.wallNow();
    const apartMs = env.monotonicNow() - monotonicMs;
    newest = { monotonicMs, wallMs, apartMs, distancesMs: new Map() };
    recordDistance(newest, env.node, 0);
    for (const to of others) ask(to, monotonicMs);
    env.after(periodMs, measure);
  };
  env.after(0, measure);
  return {
    interval() {
      if (best === undefined) return undefined;
      const nowMs = best.wallMs + env.monotonicNow() - best.monotonicMs;
      const errorMs = errorMsOf(best);
      return { earliestMs: nowMs - errorMs, latestMs: nowMs + errorMs };
    },
    receive(from, { askedMs, wallMs }) {
      if (newest?.monotonicMs !== askedMs) return;
      // The other clock was read at some moment between the request and its reply.
      const ownAtRequest = newest.wallMs;
      const ownAtReply = newest.wallMs + env.monotonicNow() - askedMs;
      recordDistance(
        newest,
        from,
        Math.max(Math.abs(wallMs - ownAtRequest), Math.abs(wallMs - ownAtReply)),
      );
    },
  };
}
