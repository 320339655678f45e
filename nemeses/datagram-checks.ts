/**
 * Verifies the faults of real links for UDP, with probe datagrams in each direction in which nodes
 * exchange some. Simulated links need no such proof.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { messageOf } from '../src/core/errors.ts';
import { type HostPair, linkName } from '../src/core/model/ids.ts';
import type { DatagramLinks } from '../src/core/seams/datagrams.ts';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { LinkFault } from '../src/core/seams/runtime.ts';

export interface DatagramCheck {
  readonly isConfirmed: boolean;
  readonly evidence: FaultEvidence;
}

/** `unclear`: another fault of the link may hide the result. */
type Result = 'confirmed' | 'refuted' | 'unclear';
type Probe = (timeoutMs: number, bytesMin?: number) => Promise<number | undefined>;

const lostAfterMs = 400;
/** Longer than a slow and narrow link holds a datagram. */
const heldMsMax = 2000;
const timerErrorMs = 2;
/** How long a probe occupies a narrow link. */
const transferMs = 50;
/** At the lowest share of losses, all of them arrive once in seven million checks. */
const lossProbesMax = 150;
/** At the highest share of losses, all of them are lost once in 60,000 checks. */
const healingProbes = 12;

/** Probes a fault that has been installed on these pairs. Never rejects. */
export async function checkDatagrams(
  datagrams: DatagramLinks,
  pairs: readonly HostPair[],
  fault: LinkFault,
): Promise<DatagramCheck> {
  const isCut = fault.kind === 'blackhole' || fault.kind === 'disconnect';
  const blindSpotOf = (pair: HostPair) => datagrams.blindSpot(pair, isCut ? 'cut' : 'degradation');
  try {
    await datagrams.refresh();
  } catch (error) {
    return failed(error);
  }
  const reached = pairs.filter((pair) => blindSpotOf(pair) === undefined);
  const check = await probeAll(datagrams, reached, (probe) => probeFault(probe, fault));
  const missedDatagrams = pairs.map(blindSpotOf).find((why) => why !== undefined);
  return { ...check, evidence: { ...check.evidence, ...(missedDatagrams && { missedDatagrams }) } };
}

/** Probes whether datagrams pass again after a cut. Never rejects. */
export const checkHealedDatagrams = (
  datagrams: DatagramLinks,
  pairs: readonly HostPair[],
): Promise<DatagramCheck> =>
  probeAll(datagrams, pairs, async (probe) => {
    if ((await probe(lostAfterMs)) !== undefined) return 'confirmed';
    const retries = await Promise.all(
      Array.from({ length: healingProbes }, () => probe(heldMsMax)),
    );
    return retries.some((transitMs) => transitMs !== undefined) ? 'confirmed' : 'refuted';
  });

/** Adds the check to the report about the same fault's connections. */
export const withDatagramCheck = (
  report: FaultReport<FaultEvidence>,
  { isConfirmed, evidence }: DatagramCheck,
): FaultReport<FaultEvidence> => ({
  ...report,
  outcome: isConfirmed ? report.outcome : 'indeterminate',
  evidence: { ...report.evidence, ...evidence },
});

async function probeAll(
  datagrams: DatagramLinks,
  pairs: readonly HostPair[],
  test: (probe: Probe) => Promise<Result>,
): Promise<DatagramCheck> {
  const carrying = pairs.filter((pair) => datagrams.carries(pair));
  const byName = new Map(carrying.map((pair) => [linkName(pair), pair]));
  if (byName.size === 0) return { isConfirmed: true, evidence: {} };
  const testPair = (pair: HostPair): Promise<Result> =>
    test((timeoutMs, bytesMin = 0) => datagrams.probe(pair, timeoutMs, bytesMin));
  try {
    const results = await Promise.all(byName.values().map(testPair));
    return {
      isConfirmed: results.includes('confirmed') && !results.includes('refuted'),
      evidence: { datagrams: { ...Object.groupBy(byName.keys(), (_, i) => results[i]!) } },
    };
  } catch (error) {
    return failed(error);
  }
}

async function probeFault(probe: Probe, fault: LinkFault): Promise<Result> {
  if (fault.kind === 'break') return probeLoss(probe);
  if (fault.kind === 'delay') {
    const transitMs = await probe(heldMsMax);
    if (transitMs === undefined) return 'unclear';
    return resultOf(transitMs >= fault.latencyMs - fault.jitterMs - timerErrorMs);
  }
  if (fault.kind === 'limit') {
    // A full queue drops the probe.
    const transitMs = await probe(lostAfterMs, fault.kilobytesPerSec * transferMs);
    return resultOf(transitMs === undefined || transitMs >= transferMs / 2);
  }
  return resultOf((await probe(lostAfterMs)) === undefined);
}

/** Sends one datagram at a time, because a burst could overflow a buffer without any fault. */
async function probeLoss(probe: Probe): Promise<Result> {
  let spentMs = 0;
  for (let sent = 0; sent < lossProbesMax; sent++) {
    const transitMs = await probe(lostAfterMs);
    if (transitMs === undefined) return 'confirmed';
    spentMs += transitMs;
    if (spentMs > heldMsMax) return 'unclear';
  }
  return 'refuted';
}

const resultOf = (isAffected: boolean): Result => (isAffected ? 'confirmed' : 'refuted');

const failed = (error: unknown): DatagramCheck => ({
  isConfirmed: false,
  evidence: { datagrams: { failure: messageOf(error) } },
});
