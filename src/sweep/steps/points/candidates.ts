/** Turns the calls that a sweep has seen into steps, and estimates what each is worth and costs. */
import {
  changesDisk,
  crashPointsAround,
  type CrashPoint,
  type DiskCallName,
} from '../../../core/faults/crash-point.ts';
import { rankOfLine } from '../../../core/faults/line-rank.ts';
import { pointFault, type PointFault } from './point-fault.ts';
import type { ReachableCall } from './survey.ts';

export interface PointCandidate {
  readonly step: PointFault;
  /** How likely it is to find a bug, compared with other steps. */
  readonly worth: number;
  /** Roughly the seconds that one fault at its point takes, with the recovery, on an idle host. */
  readonly cost: number;
  /** From 0 to 1: its share of the most states that a point gets. */
  readonly breadth: number;
}

/**
 * Most protocols of recovery rest on the order of syncs and changes of names. The most is at stake
 * just before a sync, and just after something was replaced or removed. The moment before a call is
 * mostly the one after another.
 */
const worths: Readonly<Record<string, Partial<Record<DiskCallName, number>>>> = {
  after: { rename: 1, unlink: 0.95, truncate: 0.95, write: 0.7, create: 0.7, sync: 0.5, line: 0.4 },
  before: { sync: 0.9, rename: 0.6, unlink: 0.5, truncate: 0.4, write: 0.35, create: 0.3 },
  fail: {
    sync: 0.8,
    write: 0.7,
    read: 0.7,
    rename: 0.6,
    open: 0.6,
    stat: 0.55,
    create: 0.4,
    truncate: 0.3,
    unlink: 0.3,
  },
  hold: { sync: 0.75, line: 0.3, write: 0.2, rename: 0.2, read: 0.1 },
};

export const worthOfCrashAt = ({ moment, call }: CrashPoint): number => worths[moment]![call] ?? 0;

/**
 * A `hot` file takes the clients' writes, as a log does. A `scratch` file is never synced, or is
 * still to be renamed, so a recovery usually ignores whatever it holds.
 */
type FileUse = 'hot' | 'scratch';
const hotFileSeconds = 0.25;
const seldomSeconds = 2;

const costs = { single: 1, replicated: 3, election: 2, catchUp: 4, action: 1, hold: 3 };
/** A line that comes more often belongs to each request, so any crash follows one. */
const rareLineSeconds = 0.05;
const waitSecondsMax = 25;

/** In a replicated system, a recovery takes an election, and a hung node should be replaced. */
export function candidatesOf(
  calls: readonly ReachableCall[],
  isReplicated: boolean,
): PointCandidate[] {
  const filesOf = (name: DiskCallName): Set<string> =>
    new Set(calls.flatMap(({ call }) => (call.call === name ? call.files : [])));
  const uses = new Map<string, FileUse>();
  for (const files of filesOf('write').union(filesOf('create')).difference(filesOf('sync')))
    uses.set(files, 'scratch');
  for (const { call, periodSeconds = Infinity } of calls)
    if (call.call === 'write' && periodSeconds < hotFileSeconds && !uses.has(call.files))
      uses.set(call.files, 'hot');
  for (const files of filesOf('rename')) uses.set(files, 'scratch');
  return calls.flatMap((each) => candidatesAt(each, uses.get(each.call.files), isReplicated));
}

function candidatesAt(
  reachable: ReachableCall,
  use: FileUse | undefined,
  isReplicated: boolean,
): PointCandidate[] {
  const { call, origin, periodSeconds } = reachable;
  const isSeldom = (periodSeconds ?? 0) > seldomSeconds;
  const isLine = call.call === 'line';
  if (isLine && (periodSeconds ?? Infinity) < rareLineSeconds) return [];
  const atCall = { ...call, moment: isLine ? 'after' : 'before' } as const;
  const isServing = origin.occasion === undefined || origin.occasion === 'election';
  const faults: Pick<PointFault, 'way' | 'point'>[] = [
    ...crashPointsAround([call]).map((point) => ({ way: 'crash' as const, point })),
    { way: 'fail', point: atCall },
    ...(isServing ? [{ way: 'hold' as const, point: atCall }] : []),
  ];
  // Each of several nodes makes the call, so one of them takes longer than the period.
  const waitSeconds = Math.min(waitSecondsMax, (isReplicated ? 6 : 2) * (periodSeconds ?? 0));
  return faults.flatMap(({ way, point }) => {
    const usual = worths[way === 'crash' ? point.moment : way]![call.call];
    if (usual === undefined) return [];
    const step = pointFault({ way, point, ...origin, waitSeconds });
    const isIgnored = use === 'scratch' && way === 'crash' && call.call !== 'rename';
    const factors = [
      use === 'hot' ? 1.2 : 1,
      origin.source && !origin.occasion && way === 'crash' ? 1.25 : 1,
      // No other step gets into a rare compaction by chance.
      isSeldom && way === 'crash' && usual > 0.9 ? 1.3 : 1,
      failsStoring(step) ? 1.2 : 1,
      isIgnored ? 0.6 : 1,
      call.files.endsWith('/') && !changesDisk(call) ? 0.7 : 1,
      reachable.isSporadic ? 0.3 : 1,
      isLine ? rankOfLine(call.files) : 1,
      reachable.isAlsoUnderLoad && changesDisk(call) ? 0.75 : 1,
      periodSeconds === Infinity ? 0.1 : 1,
      // A hung disk only stops a single node, but a held line lets its other threads race.
      way === 'hold' && !isReplicated && !isLine ? 0.3 : 1,
      // A running node's reads mostly come from the cache, or serve a single request.
      !isLine && !changesDisk(call) && origin.occasion !== 'start' ? 0.8 : 1,
      origin.source?.fault === 'crash-point' ? 0.7 : 1,
    ];
    const worth = factors.reduce((product, factor) => product * factor, usual);
    return [
      { step, worth, cost: costOf(step, isReplicated), breadth: isIgnored ? 0.1 : breadthOf(step) },
    ];
  });
}

/** Each kind of file has its own code for such an error, and a single fault tests it. */
export const failsStoring = ({ way, point, occasion }: PointFault): boolean =>
  way === 'fail' && occasion === undefined && (point.call === 'write' || point.call === 'sync');

/** The many ways to tear data matter most before a sync under load. */
const breadthOf = ({ point, occasion, source }: PointFault): number =>
  point.call === 'sync' && point.moment === 'before' && !occasion && !source ? 1 : 0.4;

function costOf(
  { way, occasion, source, waitSeconds = 0 }: PointFault,
  isReplicated: boolean,
): number {
  const parts = [
    isReplicated ? costs.replicated : costs.single,
    waitSeconds / 4,
    way === 'hold' ? costs.hold : 0,
    occasion === 'election' ? costs.election : 0,
    source?.fault === 'catch-up' ? costs.catchUp : 0,
    source?.fault === 'action' ? costs.action : 0,
    source?.fault === 'crash-point' ? costOf(source, isReplicated) / 2 : 0,
  ];
  return parts.reduce((sum, part) => sum + part);
}
