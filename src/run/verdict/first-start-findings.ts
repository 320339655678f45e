/**
 * Judges the crashes of the first start from their marks.
 *
 * Nothing had been acknowledged, so no data is at stake. A violation therefore needs proof that the
 * server's own files stop it for good. Any other failure is a warning, with its reason.
 */
import { fields } from '../../core/data/fields.ts';
import { present } from '../../core/data/present.ts';
import { crashPointName, describeDiskCall } from '../../core/faults/crash-point.ts';
import { allKept } from '../../core/faults/crash-state.ts';
import type { DiskEvidence } from '../../core/findings/disk-evidence.ts';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import { gradeOf } from '../../core/findings/grades.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { onceOnlyGroups } from '../../core/model/sweep.ts';
import { affectedDisk } from '../../judge/stories/disk-faults.ts';
import { singleStepCommand } from '../plan/test-command.ts';
import {
  type CrashMark,
  firstStart,
  firstStartCrashed,
  firstStartLeft,
  isPlainState,
  pointOfFirstStart,
} from '../sweeps/first-start-marks.ts';

type RecordedCrash = CrashMark & Pick<Entry, 'index'>;

export const isViolation = (crash: CrashMark): boolean =>
  crash.outcome === 'exits' && whyOnlyWarning(crash) === undefined;

export const firstStartFindings = (marks: readonly Entry[]): Finding[] =>
  Array.from(crashesByStep(marks).values()).flatMap((crashes) => {
    const worst = crashes.find(isViolation) ?? crashes.find(hasFailed);
    return worst === undefined ? [] : [findingOf(worst)];
  });

/** The cells of the sweep's table. */
export const firstStartResults = (
  plan: Plan,
  marks: readonly Entry[],
  findings: readonly Finding[],
): StepResult[] =>
  Array.from(crashesByStep(marks), ([id, crashes]) => {
    const { moment, call, files } = pointOfFirstStart(id)!;
    const reached = crashes.filter(({ outcome }) => outcome !== 'not-reached');
    const finding = findings.find(({ step }) => step === id);
    return {
      id,
      fault: `${moment}-${call}`,
      target: files,
      group: onceOnlyGroups.firstStart,
      ...outcomeOf(crashes, reached, finding),
      requests: 0,
      failed: 0,
      states: { tried: reached.map(({ state }) => state), equal: [], left: statesLeft(marks, id) },
      replay: singleStepCommand(plan, id),
    };
  });

function outcomeOf(
  crashes: readonly CrashMark[],
  reached: readonly CrashMark[],
  finding: Finding | undefined,
): Pick<StepResult, 'outcome' | 'why' | 'isUnreached' | 'recoverySeconds'> {
  if (finding !== undefined) return { outcome: finding.kind === 'note' ? 'warning' : 'violation' };
  if (reached.length > 0)
    return { outcome: 'passed', recoverySeconds: Math.max(...reached.map((each) => each.seconds)) };
  const { node, error } = crashes[0]!;
  const why = `${node} did not get to the point in a new cluster${error ? `: ${error}` : ''}`;
  return { outcome: 'hit-nothing', why, isUnreached: true };
}

const hasFailed = ({ outcome }: CrashMark): boolean => outcome === 'exits' || outcome === 'stalls';

function whyOnlyWarning(crash: CrashMark): string | undefined {
  if (crash.outcome !== 'exits')
    return 'the host may be slow, or a restart may not repeat the bootstrap';
  if (crash.hasScript) return 'a script also uses the data folder, and may be the cause';
  if (!isPlainState(crash.state)) return 'it needs a power loss that tears or reorders changes';
  if (crash.worksIfEmptied !== true)
    return 'an empty folder did not help, so the cause may be its peers or its command';
  return undefined;
}

function findingOf(crash: RecordedCrash): Finding {
  const { id, node, state, outcome, seconds, exits, error, index } = crash;
  const point = pointOfFirstStart(id)!;
  const fault = state === allKept ? 'a kill' : 'a power loss';
  const effect =
    outcome === 'exits'
      ? `${node} cannot start`
      : `${node} did not work within ${Math.round(seconds)} s`;
  const caveat = whyOnlyWarning(crash);
  return {
    type: 'broken-first-start',
    title: point.files,
    // Before its first write a cluster has no client and no data to harm, so only proof counts.
    ...gradeOf({ harm: caveat === undefined ? 'stall' : 'none' }),
    step: id,
    summary: `${effect} after ${fault} ${point.moment} ${describeDiskCall(point)} (state ${state})${error ? `: ${error}` : ''}`,
    story: [
      caveat === undefined
        ? `It exited at each of ${exits} launches. After the same crash it works if its data folder is emptied.`
        : `This is only a warning: ${caveat}.`,
      `No write had been acknowledged. The node's output is in nodes/${node}/${firstStart}.log.`,
    ],
    entries: [index],
    details: { node, point, state },
    ...present({ disks: disksAfter(crash) }),
  };
}

function disksAfter({
  id,
  index,
  node,
  state,
  crashedNs,
  loss,
}: RecordedCrash): DiskEvidence | undefined {
  if (crashedNs === undefined) return undefined;
  const point = pointOfFirstStart(id)!;
  const fault = {
    entry: index,
    fromNs: crashedNs,
    toNs: crashedNs,
    fault: state === allKept ? 'kill' : 'power-loss',
    step: id,
    at: crashPointName(point),
    point: describeDiskCall(point),
    nodes: [{ ...affectedDisk(node, true, loss), state }],
  };
  return { relation: 'before', candidates: 1, faults: [fault] };
}

const marksNamed = (marks: readonly Entry[], name: string): Entry[] =>
  marks.filter(({ process, f }) => process === phaseProcess && f === name);

const statesLeft = (marks: readonly Entry[], step: string): string[] =>
  marksNamed(marks, firstStartLeft).flatMap(({ value }) => {
    const { id, states } = fields(value);
    return id === step && Array.isArray(states) ? states.map(String) : [];
  });

const crashesByStep = (marks: readonly Entry[]): Map<string, RecordedCrash[]> =>
  Map.groupBy(
    marksNamed(marks, firstStartCrashed)
      .map(crashIn)
      .filter(({ id }) => pointOfFirstStart(id) !== undefined),
    ({ id }) => id,
  );

/** A damaged history may have any value in a mark. */
function crashIn({ index, value }: Entry): RecordedCrash {
  const { id, node, state, outcome, seconds, exits, error, crashedNs, loss, ...flags } =
    fields(value);
  const known = (['works', 'exits', 'stalls'] as const).find((each) => each === outcome);
  return {
    index,
    id: String(id),
    node: String(node),
    state: String(state),
    outcome: known ?? 'not-reached',
    seconds: Number(seconds) || 0,
    exits: Number(exits) || 0,
    ...(typeof crashedNs === 'number' && { crashedNs, loss }),
    hasScript: flags['hasScript'] !== false,
    worksIfEmptied: flags['worksIfEmptied'] === true,
    ...present({ error: typeof error === 'string' ? error : undefined }),
  };
}
