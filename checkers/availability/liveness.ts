/**
 * Combines recovery, stalls and kept connections into one liveness verdict. The verdict is
 * `unknown` instead of `invalid` if too short a timeout or too high a load explains the failures.
 */
import {
  type Finding,
  invalid,
  unknown,
  valid,
  type Verdict,
} from '../../src/core/findings/verdict.ts';
import { doubtedStall } from './doubted-stall.ts';
import type { Recovery } from './recovery-phase.ts';
import type { ShortTimeout } from './short-timeout.ts';
import type { Stalls } from './stalls.ts';

export interface LivenessEvidence {
  /** Whether clients recovered after healing. */
  readonly recovery?: Recovery;
  /** Periods without progress although enough nodes were up and connected. */
  readonly stalls?: Stalls | undefined;
  /** Periods without progress that the system's other promises rule out. */
  readonly outages?: readonly Finding[];
  /** A connection that stayed in use after a failover made it read-only: a violation or a note. */
  readonly kept?: Finding | undefined;
  /** Steady loads that were served before a fault, and not after it. */
  readonly storms?: readonly Finding[];
  /** Too little succeeded, which a short timeout may explain too. */
  readonly isVacuous: boolean;
  /**
   * Finds evidence that the operation timeout is too short. It reads the history once more, so it
   * is called only if something went wrong.
   */
  readonly shortTimeout: () => ShortTimeout | undefined;
}

export interface Liveness {
  readonly verdict: Verdict;
  readonly problems: readonly string[];
  readonly findings: readonly Finding[];
}

export function livenessOf({ kept, ...evidence }: LivenessEvidence): Liveness {
  const others = withStorms(judgeRecoveryAndStalls(evidence), evidence.storms ?? []);
  if (kept === undefined) return others;
  if (kept.kind === 'note') return { ...others, findings: [...others.findings, kept] };
  return {
    verdict: invalid('liveness'),
    problems: [kept.summary, ...others.problems],
    findings: [kept, ...others.findings],
  };
}

/**
 * A load that was served before the fault is not too high, so a storm replaces that excuse. A
 * system that stays down even without the load has a finding already.
 */
function withStorms(others: Liveness, storms: readonly Finding[]): Liveness {
  const [first] = storms;
  if (first === undefined || others.verdict.verdict === 'invalid') return others;
  return {
    verdict: invalid('liveness'),
    problems: [first.summary],
    findings: [...storms, ...others.findings],
  };
}

function judgeRecoveryAndStalls({
  recovery,
  stalls,
  outages = [],
  isVacuous,
  shortTimeout,
}: LivenessEvidence): Liveness {
  const unrecovered = recovery?.kind === 'not-recovered' ? recovery : undefined;
  const stalled = stalls !== undefined && stalls.findings.length > 0 ? stalls : undefined;
  const findings = [
    ...(stalled?.findings ?? []),
    ...outages,
    ...(unrecovered ? [unrecovered.finding] : []),
  ];
  if (findings.length === 0 && !isVacuous) return { verdict: valid, problems: [], findings };
  const problems = [stalled?.summary, outages[0]?.summary, unrecovered?.finding.summary].filter(
    (each) => each !== undefined,
  );
  // Too high a load explains a failed recovery, but not a stall.
  if (unrecovered?.wasSaturated === true && stalled === undefined)
    return inDoubt(findings, saturated);
  const timeout = shortTimeout();
  // The run is only vacuous. The timeout is worth a mention if it is too short for every client.
  if (findings.length === 0 && timeout?.isGeneral !== true)
    return { verdict: valid, problems, findings };
  // The timeout must explain everything: each unrecovered client, and a stall, which affects all.
  const isExplained =
    timeout !== undefined &&
    ((stalled === undefined && outages.length === 0) || timeout.isGeneral) &&
    (unrecovered?.failures ?? []).every((failure) => timeout.explains(failure));
  if (!isExplained) return { verdict: invalid('liveness'), problems, findings };
  return inDoubt(findings, timeout.summary);
}

const saturated =
  'the load saturated the system: clients timed out after healing, but a single client was served once the others had stopped; lower --concurrency or --rate, or raise --operation-timeout-ms';

const inDoubt = (findings: readonly Finding[], reason: string): Liveness => ({
  verdict: unknown('undecided'),
  problems: [reason],
  findings: findings.map((finding) => doubtedStall(finding, reason)),
});
