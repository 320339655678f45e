/**
 * Plans the trials of `dsp explore`. A trial runs one or two requests with a disturbance: a failure
 * of one statement, or a race in which one request is preempted (paused before a statement while
 * the other runs). The candidates come from the statements that the requests send undisturbed. Each
 * trial gets a rank, by how likely it is to find a bug.
 *
 * A statement's `actor` is the index of the request that sent it, and is undefined for a worker.
 */
import type { Disturbance, Observation, Race, Statement } from '../../core/model/explore.ts';
import { isKeyValue, isSql } from '../../wire/protocols/registry.ts';
import {
  canConflict,
  type DatabaseSchema,
  type Footprint,
  footprintOf,
  statementAccess,
} from './footprint.ts';
import { slowStatementsOf } from './trailing.ts';

export interface PlannedTrial {
  readonly disturbance: Disturbance;
  /** Trials with a lower rank run first. */
  readonly rank: number;
  /** Within a rank, trials with a higher score run first. See `ranking.ts`. */
  readonly score?: number;
}

/**
 * The ranks of failures and of races with one preemption. Each further preemption adds a penalty
 * that ranks the race behind all of these.
 */
export const trialRanks = { likeliest: 0, likely: 1, other: 2 } as const;

/**
 * The statements that occur in every run. Any other comes from a cold cache, a new connection or a
 * timer, so a trial could not rely on it.
 */
export function commonStatements(runs: readonly Pick<Observation, 'statements'>[]): Statement[] {
  const idsByRun = runs.map(({ statements }) => new Set(statements.map(({ id }) => id)));
  return runs.at(-1)!.statements.filter(({ id }) => idsByRun.every((ids) => ids.has(id)));
}

/**
 * Plans the failures of each statement: each error that it can get, a cut (a connection reset
 * before it arrives), and a lost reply if it may commit. A lost reply ranks one step ahead. It ends
 * once with a reset and once with an orderly close, because Go's `lib/pq` resends only after that.
 */
export function failuresOf(statements: readonly Statement[]): PlannedTrial[] {
  return statements.flatMap((target): PlannedTrial[] => {
    const { kind } = statementAccess(target);
    // Skip a worker's Redis commands, because those of a job queue vary with its timers. The fault
    // sweep, another mode of dsp, tests them. `isSpared` marks statements that must not be failed.
    const isQueueCommand = target.actor === undefined && isKeyValue(target.protocol);
    if (kind === 'session' || isQueueCommand || target.isSpared) return [];
    const rank = kind === 'write' || kind === 'commit' ? trialRanks.likely : trialRanks.other;
    const statement = target.id;
    const trials = target.possibleErrors.map((error): PlannedTrial => ({
      disturbance: { kind: 'error', statement, error },
      rank,
    }));
    trials.push({ disturbance: { kind: 'cut', statement }, rank });
    if (mayCommit(target))
      trials.push(
        { disturbance: { kind: 'lost-reply', statement }, rank: rank - 1 },
        { disturbance: { kind: 'lost-reply', statement, isOrderly: true }, rank },
      );
    return trials;
  });
}

/**
 * Whether the statement may make a change permanent. If it cannot, losing its reply has the same
 * effect as a cut, and needs no trial.
 */
export function mayCommit(statement: Statement): boolean {
  const { kind, reads, transaction, isOpaque = false } = statementAccess(statement);
  const isFunctionCall = kind === 'read' && reads.length === 0 && statement.text.includes('(');
  const mayWrite = kind === 'write' || kind === 'other' || isOpaque || isFunctionCall;
  const endsTransaction = !statement.isInTransaction || transaction === 'closed';
  return kind === 'commit' || (mayWrite && endsTransaction);
}

/**
 * Extends `race` by one preemption, in each way that can matter. `turn` lists the statements of the
 * request that is to be preempted, and `other` is the footprint of the request that then runs.
 *
 * A preemption matters before a commit, or before a statement that conflicts with the other
 * request. The likeliest is before a write to a table that the request has read: check, then act.
 */
export function racesOf(
  race: Race,
  turn: readonly Statement[],
  other: Footprint,
  schema: DatabaseSchema,
): PlannedTrial[] {
  const trials: PlannedTrial[] = [];
  const tablesRead = new Set<string>();
  const depthPenalty = race.switches.length * (trialRanks.other + 1);
  // Until the request has touched shared data, a preemption only gives a serial order.
  let hasTouchedSharedData = false;
  // A race ends soon after the responses, so `job-trials.ts` plans those of slow work.
  const outOfReach = new Set(slowStatementsOf(turn));
  for (const statement of turn) {
    const { kind } = statementAccess(statement);
    if (outOfReach.has(statement)) continue;
    if (kind === 'session' || kind === 'begin' || kind === 'rollback') continue;
    const footprint = footprintOf({ statements: [statement], rows: [] }, schema);
    const isWorthPreempting = kind === 'commit' || canConflict(footprint, other);
    if (isWorthPreempting && (hasTouchedSharedData || statement.followsHiddenRead)) {
      const isCheckThenAct = !footprint.writes.isDisjointFrom(tablesRead);
      const rankByKind = kind === 'read' ? trialRanks.other : trialRanks.likely;
      trials.push({
        disturbance: { ...race, switches: [...race.switches, statement.id] },
        rank: (isCheckThenAct ? trialRanks.likeliest : rankByKind) + depthPenalty,
      });
    }
    if (isWorthPreempting && race.switches.length === 0 && mayReadThenWrite(statement))
      trials.push({
        disturbance: { ...race, switches: [statement.id], isInside: true },
        rank: trialRanks.likely,
      });
    // Any statement of a transaction may take the transaction's snapshot.
    hasTouchedSharedData ||= isWorthPreempting || statement.isInTransaction;
    if (kind === 'read') for (const table of footprint.reads) tablesRead.add(table);
  }
  return trials;
}

/** Whether one statement may hold a whole race: a function, or `INSERT … WHERE NOT EXISTS`. */
function mayReadThenWrite(statement: Statement): boolean {
  const { kind, reads, isOpaque = false } = statementAccess(statement);
  return isSql(statement.protocol) && (isOpaque || (kind === 'write' && reads.length > 0));
}

/** The statements that ran after a race's last switch, until their request ended or had to wait. */
export function lastTurnOf({ switches }: Race, statements: readonly Statement[]): Statement[] {
  // A turn is a run of consecutive statements of one request. Each switch starts a new one.
  const turns: Statement[][] = [];
  for (const statement of statements.filter(({ actor }) => actor !== undefined)) {
    const turn = turns.at(-1);
    if (turn !== undefined && turn[0]!.actor === statement.actor) turn.push(statement);
    else turns.push([statement]);
  }
  return turns[switches.length] ?? [];
}
