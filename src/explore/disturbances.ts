/** Lists the races and failures that a subject's undisturbed statements allow. */
import type { Disturbance, Observation, Race, Statement } from '../core/model/explore.ts';
import { isKeyValue } from '../core/protocols/registry.ts';
import {
  accessBy,
  conflict,
  type Footprint,
  footprintOf,
  type DatabaseSchema,
} from './footprint.ts';

export interface Candidate {
  readonly disturbance: Disturbance;
  /** The lower, the likelier it shows a bug. */
  readonly rank: number;
}

export const ranks = { likeliest: 0, likely: 1, other: 2 } as const;

/** Those of every repetition. The others come from a cold cache, a new connection or a timer. */
export function regularStatements(runs: readonly Pick<Observation, 'statements'>[]): Statement[] {
  const ids = runs.map(({ statements }) => new Set(statements.map(({ id }) => id)));
  return runs.at(-1)!.statements.filter(({ id }) => ids.every((each) => each.has(id)));
}

export function failuresOf(statements: readonly Statement[]): Candidate[] {
  return statements.flatMap((each): Candidate[] => {
    const { kind, transaction } = accessBy(each);
    // A queue's own commands vary with its timers. The sweep tests those.
    const isQueue = each.actor === undefined && isKeyValue(each.protocol);
    if (kind === 'session' || isQueue || each.isSpared) return [];
    const rank = kind === 'write' || kind === 'commit' ? ranks.likely : ranks.other;
    // Within a transaction, and for a plain read, a lost reply ends like a cut.
    const mayWrite = kind === 'write' || kind === 'other' || isFunctionCall(each);
    const isDurable =
      kind === 'commit' || (mayWrite && (!each.isInTransaction || transaction === 'closed'));
    const statement = each.id;
    const lost: Candidate = { disturbance: { kind: 'lost-reply', statement }, rank: rank - 1 };
    const errors = each.possibleErrors.map((error): Candidate => ({
      disturbance: { kind: 'error', statement, error },
      rank,
    }));
    return errors.concat({ disturbance: { kind: 'cut', statement }, rank }, isDurable ? lost : []);
  });
}

function isFunctionCall(statement: Statement): boolean {
  const { kind, reads } = accessBy(statement);
  return kind === 'read' && reads.length === 0 && statement.text.includes('(');
}

/**
 * `race` with one more switch, before each statement of `turn` that the other request can affect.
 */
export function racesOf(
  race: Race,
  turn: readonly Statement[],
  other: Footprint,
  schema: DatabaseSchema,
): Candidate[] {
  const found: Candidate[] = [];
  const checked = new Set<string>();
  let hasBegun = false;
  for (const statement of turn) {
    const { kind } = accessBy(statement);
    if (statement.actor === undefined || statement.isLate) continue;
    if (kind === 'session' || kind === 'begin' || kind === 'rollback') continue;
    const own = footprintOf({ statements: [statement], rows: [] }, schema);
    const matters = kind === 'commit' || conflict(own, other);
    // A switch before the first conflict is a serial order.
    if (matters && hasBegun) {
      const usual = kind === 'read' ? ranks.other : ranks.likely;
      const rank = own.writes.isDisjointFrom(checked) ? usual : ranks.likeliest;
      found.push({
        disturbance: { ...race, switches: [...race.switches, statement.id] },
        rank: rank + race.switches.length * (ranks.other + 1),
      });
    }
    // Any statement of a transaction may take its snapshot.
    hasBegun ||= matters || statement.isInTransaction;
    if (kind === 'read') for (const name of own.reads) checked.add(name);
  }
  return found;
}

/** What ran after the last switch of a race, until its request ended or had to wait. */
export function lastTurnOf({ switches }: Race, statements: readonly Statement[]): Statement[] {
  const turns: Statement[][] = [];
  for (const each of statements.filter(({ actor }) => actor !== undefined))
    if (turns.at(-1)?.[0]!.actor === each.actor) turns.at(-1)!.push(each);
    else turns.push([each]);
  return turns[switches.length] ?? [];
}
