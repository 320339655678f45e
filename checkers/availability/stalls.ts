/**
 * Liveness during faults: as long as a majority of the nodes is up and connected, clients make
 * progress within the time limit that the system states. Only this check finds a leader that cannot
 * commit anything and does not step down.
 *
 * Doubtful cases are not reported. A stall counts only if one and the same majority was untouched
 * by every fault for longer than the limit, and if clients tried at each of its nodes all the time.
 * All nodes are required because a leader outside the majority may be reachable from some of these
 * nodes only: at least one of them is in the leader's quorum, and its clients are served.
 * In a system with roles, `working-set.ts` decides which nodes replace the majority.
 */
import { type Entry, isClient, phaseProcess } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { entryPairsOf } from '../../src/core/history/operation.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { isResponse } from './error-classes.ts';
import { type FaultImpact, faultImpactsIn } from './disturbances.ts';
import { numberInMark } from './marks.ts';
import { type RecordedRole, rolesIn } from './roles.ts';
import { workingSet } from './working-set.ts';

export interface Stalls {
  readonly summary: string;
  readonly findings: readonly Finding[];
}

/**
 * A period in which no client got a response, although the nodes of `majority` could have served.
 */
interface Stall extends Span {
  readonly majority: readonly string[];
  readonly disturbances: readonly FaultImpact[];
}

interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

/** Returns undefined if the system states no limit, and for histories of other tools. */
export function stallsIn(
  marks: readonly Entry[],
  history: HistoryEntries,
  nodes: readonly string[],
): Stalls | undefined {
  const load = marks.find(({ process, f }) => process === phaseProcess && f === 'load');
  const boundSeconds = load && numberInMark(load, 'stallSecondsMax');
  if (load === undefined || boundSeconds === undefined) return undefined;
  const end = marks.find(({ process, f }) => process === phaseProcess && f === 'heal');
  const boundNs = boundSeconds * nsPerSecond;
  const disturbances = faultImpactsIn(marks, nodes);
  const roles = rolesIn(marks, nodes);
  const serving = roles.flatMap((role) => (role.servesClients ? role.nodes : []));
  const requiredNodes = roles.length === 1 && roles[0]!.hasPeers ? 'a majority' : 'every role';
  const loadEntries = () => eachEntry(history, load.index + 1, end?.index);
  const stalls = silencesIn(loadEntries(), load.timeNs, end?.timeNs)
    .filter((silence) => silence.toNs - silence.fromNs > boundNs)
    .flatMap((silence) => stallsOf(silence, disturbances, roles, boundNs))
    .filter((stall) => wasTriedEverywhere(stall, serving, loadEntries(), boundNs / 2));
  const [longest] = stalls.toSorted((a, b) => secondsOf(b) - secondsOf(a));
  return {
    summary:
      longest === undefined
        ? `clients made progress within ${boundSeconds} s whenever ${requiredNodes} was up and connected`
        : summaryOf(longest, boundSeconds),
    findings: stalls.map((stall) => findingOf(stall, boundSeconds)),
  };
}

/** Returns the periods of more than a second in which no client got a response. */
function silencesIn(
  entries: Iterable<Entry>,
  beganNs: number,
  endedNs: number | undefined,
): Span[] {
  const silences: Span[] = [];
  let sinceNs = beganNs;
  let lastNs = beganNs;
  const endSilenceAt = (toNs: number): void => {
    if (toNs - sinceNs > nsPerSecond) silences.push({ fromNs: sinceNs, toNs });
    sinceNs = toNs;
  };
  for (const entry of entries) {
    lastNs = entry.timeNs;
    if (isClient(entry.process) && isResponse(entry)) endSilenceAt(entry.timeNs);
  }
  endSilenceAt(endedNs ?? lastNs);
  return silences;
}

/**
 * Returns the first period of the silence, if any, in which one majority could have served for
 * longer than the limit.
 */
function stallsOf(
  silence: Span,
  disturbances: readonly FaultImpact[],
  roles: readonly RecordedRole[],
  boundNs: number,
): Stall[] {
  const during = disturbances.filter(
    ({ fromNs, toNs }) => fromNs < silence.toNs && toNs > silence.fromNs,
  );
  // A stall can begin with the silence, or whenever a fault ends and frees its nodes.
  const starts = [silence.fromNs, ...during.map(({ toNs }) => toNs)].filter(
    (fromNs) => fromNs >= silence.fromNs && silence.toNs - fromNs > boundNs,
  );
  for (const fromNs of starts.toSorted((a, b) => a - b)) {
    const stall = stallFrom(fromNs, silence.toNs, during, roles);
    // One stall for each silence is enough for a finding, so take the earliest.
    if (stall !== undefined && stall.toNs - fromNs > boundNs) return [stall];
  }
  return [];
}

/** Returns the stall that starts at `fromNs` and lasts until later faults leave no majority. */
function stallFrom(
  fromNs: number,
  untilNs: number,
  disturbances: readonly FaultImpact[],
  roles: readonly RecordedRole[],
): Stall | undefined {
  const lasting = disturbances.filter((each) => each.fromNs <= fromNs && each.toNs > fromNs);
  const later = disturbances.filter((each) => each.fromNs > fromNs);
  const withLater = (count: number) => [...lasting, ...later.slice(0, count)];
  // The index in `later` of the first fault that leaves no majority, or -1.
  const fatalIndex = later.findIndex((_, i) => !workingSet(roles, withLater(i + 1)));
  const tolerated = withLater(fatalIndex < 0 ? later.length : fatalIndex);
  const majority = workingSet(roles, tolerated);
  const toNs = later[fatalIndex]?.fromNs ?? untilNs;
  return majority && { fromNs, toNs, majority, disturbances: tolerated };
}

/**
 * Whether clients kept starting operations at each `serving` node of the majority, with no gap
 * longer than `pauseNsMax`.
 */
function wasTriedEverywhere(
  stall: Stall,
  serving: readonly string[],
  entries: Iterable<Entry>,
  pauseNsMax: number,
): boolean {
  const targets = stall.majority.filter((node) => serving.includes(node));
  const lastTryNs = new Map(targets.map((node) => [node, stall.fromNs]));
  const tries = entryPairsOf(entries)
    .filter(([{ timeNs }]) => timeNs >= stall.fromNs && timeNs <= stall.toNs)
    .map(([invoke, completion]) => ({
      node: completion?.node ?? invoke.node ?? '',
      timeNs: invoke.timeNs,
    }))
    .toArray()
    .toSorted((a, b) => a.timeNs - b.timeNs);
  for (const { node, timeNs } of tries) {
    const lastNs = lastTryNs.get(node);
    if (lastNs === undefined) continue;
    if (timeNs - lastNs > pauseNsMax) return false;
    lastTryNs.set(node, timeNs);
  }
  return [...lastTryNs.values()].every((lastNs) => stall.toNs - lastNs <= pauseNsMax);
}

const secondsOf = ({ fromNs, toNs }: Span): number => (toNs - fromNs) / nsPerSecond;

function summaryOf(stall: Stall, boundSeconds: number): string {
  const faults = [...new Set(stall.disturbances.map(({ what }) => what))];
  return (
    `no operation succeeded for ${secondsOf(stall).toFixed(1)} s, though ${stall.majority.join(' ')} were up and connected` +
    `${faults.length === 0 ? '' : ` (under ${faults.join(', ')})`}; the system promises ${boundSeconds} s`
  );
}

const findingOf = (stall: Stall, boundSeconds: number): Finding => ({
  type: 'stall',
  ...gradeOf({ harm: 'stall' }),
  summary: summaryOf(stall, boundSeconds),
  entries: stall.disturbances.map(({ index }) => index).slice(0, entriesMax),
  details: {
    seconds: secondsOf(stall),
    fromNs: stall.fromNs,
    toNs: stall.toNs,
    boundSeconds,
    majority: stall.majority,
    faults: [...new Set(stall.disturbances.map(({ what }) => what))],
  },
});

const entriesMax = 50;
