/**
 * Decides whether a liveness violation may be the host's fault: a system without CPU time cannot
 * respond in time. If dsp's timers were late while the system made no progress, the cause is
 * uncertain and the verdict is unknown. Safety does not depend on time, so its violations stand.
 */
import type { Entry } from '../../core/history/entry.ts';
import { nsPerMs, nsPerSecond } from '../../core/time.ts';
import { type CheckResult, type Finding, unknown } from '../../core/findings/verdict.ts';
import type { Lateness } from '../phases/host-lateness.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';

interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

/** Timers must have been late by at least this in total, and for this share of the time. */
const lateMsMin = 1000;
const lateShareMin = 0.1;

/**
 * Describes a delay of `late` seconds in total within `span`; `longest` is the worst single one.
 */
export type Delay = (seconds: { late: string; span: string; longest: string }) => string;

const overloadedHost: Delay = ({ late, span, longest }) =>
  `the host was overloaded, so this may not be the fault of the system: timers were late by ${late} s ` +
  `in ${span} s, one by ${longest} s; use fewer clients (--concurrency), a lower --rate or more cores`;

/** `marks` are the phase marks; `late` are the marks whose value is a `Lateness`. */
export function withOverload(
  checks: readonly CheckResult[],
  marks: readonly Entry[],
  late: readonly Entry[],
  describe: Delay = overloadedHost,
): readonly CheckResult[] {
  if (late.length === 0) return checks;
  const lateness = late.map(({ value }) => value as Lateness);
  return checks.map((check) => {
    const { verdict, findings, summary } = check;
    if (verdict.verdict !== 'invalid' || verdict.kind !== 'liveness') return check;
    const overloads = findings
      .filter(({ kind }) => kind === 'liveness')
      .map((finding) => overloadDuring(spanOf(finding, marks), lateness, check.checker === 'calm'));
    const [first] = overloads;
    if (first === undefined || overloads.includes(undefined)) return check;
    return {
      ...check,
      verdict: unknown('undecided'),
      summary: `${describe(first)}: ${summary}`,
      findings: findings.map(asNote),
    };
  });
}

const asNote = (finding: Finding): Finding =>
  finding.kind === 'liveness' ? { ...finding, kind: 'note' } : finding;

/** The phases in which the system had to meet the deadline that it missed. */
const phasesOf: Readonly<Record<string, readonly [begin: string, end: string]>> = {
  'not-recovered': ['recover', 'settle'],
  'not-settled': ['recover', 'done'],
  'not-converged': ['final-reads', 'done'],
};

/** The types of findings whose details contain the period in which they happened. */
const typesWithSpan = new Set([
  'stall',
  'slow-response',
  'too-many-failures',
  'first-reads-differ',
  'pool-shrunk',
  'consumer-stopped',
]);

/** Undefined for a violation that does not depend on time. */
function spanOf({ type, details, step }: Finding, marks: readonly Entry[]): Span | undefined {
  if (typesWithSpan.has(type)) return details as Span;
  const phases = phasesOf[type];
  if (phases === undefined) return undefined;
  const inStep = stepSpans(marks).find(({ id }) => id === step);
  if (inStep !== undefined) return inStep;
  const timeOf = (name: string) => marks.find(({ f }) => f === name)?.timeNs;
  return { fromNs: timeOf(phases[0]) ?? 0, toNs: timeOf(phases[1]) ?? Number.POSITIVE_INFINITY };
}

/**
 * The size of the overload in the span, if it is large enough to matter. With `isTight`, any is.
 */
function overloadDuring(
  span: Span | undefined,
  lateness: readonly Lateness[],
  isTight: boolean,
): Parameters<Delay>[0] | undefined {
  if (span === undefined) return undefined;
  const during = lateness.filter(({ fromNs, toNs }) => fromNs < span.toNs && toNs > span.fromNs);
  const lateMs = during.reduce((sum, each) => sum + each.lateMs * shareWithin(each, span), 0);
  const lastNs = Math.max(...during.map(({ toNs }) => toNs));
  const spanNs = Math.min(span.toNs, lastNs) - span.fromNs;
  const isSlight = lateMs < lateMsMin || lateMs * nsPerMs < lateShareMin * spanNs;
  if (isTight ? during.length === 0 : isSlight) return undefined;
  const lateMsMax = Math.max(...during.map((each) => each.lateMsMax));
  return {
    late: (lateMs / 1000).toFixed(1),
    span: (spanNs / nsPerSecond).toFixed(0),
    longest: (lateMsMax / 1000).toFixed(1),
  };
}

const shareWithin = ({ fromNs, toNs }: Span, span: Span): number =>
  (Math.min(toNs, span.toNs) - Math.max(fromNs, span.fromNs)) / (toNs - fromNs);
