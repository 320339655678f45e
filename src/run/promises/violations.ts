/** Collects what the history says about the cause of each violation, for the promises to read. */
import { faultImpactsIn, type FaultImpact } from '../../../checkers/availability/disturbances.ts';
import { nodeExited, startFailed } from '../../../checkers/exit-marks.ts';
import { fields } from '../../core/data/fields.ts';
import { familyOfFault } from '../../core/faults/fault-families.ts';
import { firstWitnessOf } from '../../core/findings/revealing-entry.ts';
import type { CheckResult, Finding } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import { afterIn, type StepSpan } from '../../core/history/sweep-spans.ts';
import { present } from '../../core/data/present.ts';
import { namesIn } from '../../core/faults/fault-aim.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type Topology, topologyOf } from '../../core/model/topology.ts';
import type { ActiveFault, NodeExit, Violation } from '../../core/promises/definition.ts';
import { isCrash, isLoss, isSeparation } from '../../core/promises/losses.ts';
import { nsPerSecond } from '../../core/time.ts';

export interface JudgedHistory {
  readonly plan: Plan;
  readonly marks: readonly Entry[];
  readonly spans: readonly StepSpan[];
  readonly checks: readonly CheckResult[];
}

export const isViolation = ({ kind }: Finding): boolean => kind !== 'note';

export function violationsIn({ plan, marks, spans, checks }: JudgedHistory): Violation[] {
  const found = checks.flatMap(({ checker, findings }) =>
    findings.filter(isViolation).map((finding) => ({ checker, finding })),
  );
  if (found.length === 0) return [];
  const nodes = topologyOf(plan).roles.flatMap((role) => role.nodes);
  const impacts = faultImpactsIn(marks, nodes).filter(({ source }) => source !== undefined);
  const losses = found.map(({ finding }) => finding).filter(isLoss);
  return found.map(({ checker, finding }) => {
    // A lost write also shows as a stale read, which must not suggest promising weaker reads.
    const sameFaults = losses.find(({ faults }) => faults?.[0] === finding.faults?.[0]);
    const loss = isLoss(finding) ? finding : finding.kind === 'safety' && sameFaults;
    const between = faultsBetween(loss || finding, impacts, topologyOf(plan));
    const span = spans.find(({ id }) => id === finding.step);
    return {
      finding,
      checker,
      step: span && { fault: span.fault, ...present({ after: afterIn(span) }) },
      isLoss: Boolean(loss),
      families: familiesOf(finding, between, impacts),
      between,
      exit: exitOf(finding, marks, impacts),
      promised: plan.promises!.values,
      checks,
    };
  });
}

/** A later step may be the first to read what a crash or a partition has lost. */
function familiesOf(
  finding: Finding,
  between: readonly ActiveFault[],
  impacts: readonly FaultImpact[],
): readonly string[] {
  const { faults = [], step } = finding;
  if (faults.some((family) => isCrash(family) || isSeparation(family))) return faults;
  // Without steps, nothing marks the end of a recovery, so the last fault stays a suspect.
  const witness = firstWitnessOf(finding) ?? -1;
  const last = step === undefined ? impacts.findLast(({ index }) => index < witness) : undefined;
  const others = between.map(({ family }) => family);
  return [...new Set([...faults, ...others, ...(last ? [familyOfFault(last.source!)] : [])])];
}

function faultsBetween(
  finding: Finding,
  impacts: readonly FaultImpact[],
  topology: Topology,
): ActiveFault[] {
  const from = Math.min(...finding.entries);
  const to = firstWitnessOf(finding) ?? -1;
  return impacts
    .filter(
      ({ index, source }) => index < to && from < (source!.stop?.completion?.index ?? Infinity),
    )
    .map(({ source, touched }) => ({
      family: familyOfFault(source!),
      hitsAll:
        targetsWholeRole(source!.start.invoke.value, topology) ||
        topology.roles.every(({ nodes }) => nodes.every((node) => touched?.has(node))),
    }));
}

/** The target `all` means all listed nodes, and a step may list only one. */
export function targetsWholeRole(value: unknown, { roles }: Topology): boolean {
  const { target, order } = fields(value);
  const listed = namesIn(order);
  const hit = roles.filter(({ nodes }) => nodes.some((node) => listed.includes(node)));
  return target === 'all' && hit.every(({ nodes }) => nodes.every((node) => listed.includes(node)));
}

/** The marks after which the nodes of a step are known to have served again. */
const marksOfRecovery = new Set(['sweep-audit', 'sweep-step-ended']);

function exitOf(
  { entries: [entry], step }: Finding,
  marks: readonly Entry[],
  impacts: readonly FaultImpact[],
): NodeExit | undefined {
  const exit = marks.find(({ index }) => index === entry);
  if (exit?.f !== nodeExited && exit?.f !== startFailed) return undefined;
  const node = String(fields(exit.value)['node']);
  const hits = impacts.filter(
    ({ index, touched }) => index < exit.index && touched?.has(node) !== false,
  );
  const recovered = marks.findLast(({ f, index }) => marksOfRecovery.has(f) && index < exit.index);
  // Only a sweep records when a restarted node has recovered.
  const crash = hits.findLast(
    ({ index, source }) => isCrash(familyOfFault(source!)) && index > (recovered?.index ?? -1),
  );
  const isDuringStart = crash !== undefined && step !== undefined;
  const last = isDuringStart ? crash : hits.at(-1);
  return (
    last && {
      family: familyOfFault(last.source!),
      seconds: (exit.timeNs - last.fromNs) / nsPerSecond,
      isDuringStart,
    }
  );
}
