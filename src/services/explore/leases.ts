/**
 * Recognises leases: locks in Redis that expire. Their owner may pause for longer than that, so a
 * race that holds it is repeated with the lease gone.
 */
import type { Statement } from '../../core/model/explore.ts';
import { isKeyValue } from '../../wire/protocols/registry.ts';
import { type PlannedTrial, trialRanks } from './disturbances.ts';
import { statementAccess } from './footprint.ts';

/** A process is not expected to pause for longer, so a key that lives longer does not expire. */
export const leaseMsMax = 60_000;

/** A library may take its lock with a script. Only Redis knows whether the key expires. */
const mayAcquire = /^(SET\b.* '?NX\b|SETNX\b|EVAL)/i;
const mayRelease = /^(DEL|UNLINK|EVAL)/i;

const keysOf = (statement: Statement, command: RegExp): readonly string[] =>
  isKeyValue(statement.protocol) && command.test(statement.text)
    ? statementAccess(statement).writes
    : [];

export const leaseKeysOf = (statement: Statement): readonly string[] =>
  keysOf(statement, mayAcquire);

/** Adds a variant to each of one request's `races` that stops it while it holds a lease. */
export function leaseRacesOf(
  races: readonly PlannedTrial[],
  statements: readonly Statement[],
): PlannedTrial[] {
  const isUnderLease = (id: string | undefined): boolean => {
    const index = statements.findIndex((each) => each.id === id);
    const acquired = statements.slice(0, index).flatMap(leaseKeysOf);
    const released = statements.slice(index + 1).flatMap((each) => keysOf(each, mayRelease));
    return !new Set(acquired).isDisjointFrom(new Set(released));
  };
  return races.flatMap(({ disturbance, rank }): PlannedTrial[] => {
    if (disturbance.kind !== 'race' || disturbance.isInside) return [];
    if (rank >= trialRanks.other || !isUnderLease(disturbance.switches[0])) return [];
    return [
      { disturbance: Object.assign({}, disturbance, { expiresLeases: true as const }), rank },
    ];
  });
}
