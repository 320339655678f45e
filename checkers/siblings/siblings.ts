/**
 * The `siblings` checker: a store that keeps concurrent values loses none that no write has
 * replaced, and keeps none that one has.
 *
 * A write replaces what its client had read before. So no read may return a value together with one
 * that replaced it. The final values are checked if all nodes agree on them:
 *
 *   client 1: read [], write 7 ok
 *   client 2:                      read [7], write 8 ok
 *   client 3:                                            blind-write 9 ok
 *   at the end: [8, 9]              <- [8] has lost 9, and [7, 9] a value that 8 replaced
 *
 * A write of unknown outcome may have replaced values, but then its own value is present, or was
 * replaced too. A deletion leaves no evidence of whether it happened.
 */
import { present } from '../../src/core/data/present.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { claimChecker } from '../claims/claim.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation, withStory } from '../claims/findings.ts';
import { type Witnesses, witnessesIn } from '../converged/witnesses.ts';
import type { Meter } from '../meter.ts';
import { counted, share } from '../claims/shown.ts';
import { describeAtom } from '../linearizability/models/values.ts';
import type { NamedChecker } from '../spec.ts';
import { agreedReads, type AgreedReads } from './agreed.ts';
import {
  type SiblingsResponse,
  historyOfKey,
  type KeyHistory,
  replacedBy,
  siblingFunctions,
  type Write,
} from './writes.ts';

const claimOver = (agreed: AgreedReads, witnesses?: Witnesses): Claim => ({
  name: 'siblings',
  description: 'no value is lost unless a write replaced it, and no replaced value stays',
  reads: siblingFunctions,
  objects: 'by-key',
  judge: (operations, meter) => judge(operations, agreed, meter, witnesses),
  held: ({ valuesAcknowledged = 0, siblingsMax = 0 }) =>
    `${counted(valuesAcknowledged, 'value')} kept until replaced, up to ${siblingsMax} side by side`,
  violated: {
    'lost-value': (count, { valuesAcknowledged = 0 }) =>
      `${share(count, valuesAcknowledged, 'acknowledged value')} are lost`,
  },
});

/** Judges no final values, so that it suits an unfinished history. */
export const siblingsSoFar = claimChecker(claimOver(new Map()));

const { name, description } = siblingsSoFar;

export const siblings: NamedChecker = {
  name,
  description,
  spec: { checker: name },
  check: (input, ...rest) =>
    claimChecker(claimOver(agreedReads(input), witnessesIn(input.history.entries))).check(
      input,
      ...rest,
    ),
};

function judge(
  operations: readonly Operation[],
  agreed: AgreedReads,
  meter: Meter,
  witnesses: Witnesses | undefined,
): ClaimJudgement {
  const history = historyOfKey(operations);
  const { writes, responses, ambiguous } = history;
  const acknowledged = writes.filter(({ operation }) => operation.outcome === 'ok');
  const figures = {
    valuesAcknowledged: acknowledged.filter(({ value }) => value !== undefined).length,
    siblingsMax: Math.max(0, ...responses.map((response) => response.writes.length)),
  };
  if (ambiguous !== undefined) {
    const vacuous = `${describeAtom(ambiguous)} was written twice, so reads cannot be matched to writes`;
    return { findings: [], figures, vacuous };
  }
  // The key's final read, if all nodes agreed on it.
  const last = responses.find(
    ({ operation }) => operation.invokeIndex === agreed.get(operation.key),
  );
  const findings = [
    ...responses.flatMap(unwrittenIn),
    ...responses.flatMap((response) => replacedIn(response, meter)),
    ...(last === undefined ? [] : checkFinalValues(history, acknowledged, last, meter, witnesses)),
  ];
  if (writes.length === 0) return { findings, figures, vacuous: 'nothing was written' };
  if (acknowledged.length === 0 && figures.siblingsMax === 0)
    return { findings, figures, vacuous: 'no write was acknowledged or read' };
  const undecided =
    'not all nodes returned the same result at the end, so values may still be replicating';
  return { findings, figures, ...(last === undefined ? { undecided } : {}) };
}

const unwrittenIn = ({ operation, unwritten }: SiblingsResponse): Finding[] =>
  unwritten.map((value) =>
    violation('unwritten-value', `${describeAtom(value)} was read, but had not been written`, [
      operation,
    ]),
  );

/** Values that were read together with a value that had replaced them. */
function replacedIn({ operation, writes }: SiblingsResponse, meter: Meter): Finding[] {
  if (writes.length < 2) return [];
  const oldest = Math.min(...writes.map((write) => write.operation.invokeIndex));
  const replaced = replacedBy(writes, meter, oldest);
  return writes.flatMap((write) => {
    const by = replaced.get(write);
    return by === undefined
      ? []
      : [
          withStory(
            replacedFinding(operation, write, by),
            `The read has ${writes.length} siblings: the old value beside one that succeeds it.`,
          ),
        ];
  });
}

const replacedFinding = (read: Operation, write: Write, by: Write): Finding =>
  violation(
    'replaced-value',
    `client ${read.process} read ${describeAtom(write.value!)}, though client ${by.operation.process} had read it before and ${by.value === undefined ? 'deleted it' : `replaced it by ${describeAtom(by.value)}`}`,
    [read, by.operation, write.operation],
  );

/**
 * Finds missing and extra values in the last read, after every acknowledged write has reached all
 * nodes.
 */
function checkFinalValues(
  { writes, responses }: KeyHistory,
  acknowledged: readonly Write[],
  last: SiblingsResponse,
  meter: Meter,
  witnesses: Witnesses | undefined,
): Finding[] {
  const replaced = replacedBy(acknowledged, meter);
  // An acknowledged write replaced these values, so they must be gone.
  const resurrected = last.writes.filter((write) => replaced.has(write));
  const survives = (write: Write) => last.writes.includes(write);
  // A deletion counts if it was acknowledged, or if nothing that it would have removed is left.
  const deletions = writes.filter(
    (write) =>
      write.value === undefined &&
      (write.operation.outcome === 'ok' || ![...replacedBy([write], meter).keys()].some(survives)),
  );
  // Any other acknowledged value must be present, or replaced by a present value or a deletion.
  const explained = replacedBy([...last.writes, ...deletions], meter);
  const lost = acknowledged.filter(
    (write) => write.value !== undefined && !survives(write) && !explained.has(write),
  );
  const most = responses.reduce((max, response) => Math.max(max, response.writes.length), 0);
  const story = `Concurrent writes must be kept side by side; reads of this key had at most ${counted(most, 'value')} at once.`;
  const returned = new Map(
    responses.map((response) => [response.operation.invokeIndex, response.writes]),
  );
  const witnessesFor = (position: number) => (position < witnessedMax ? witnesses : undefined);
  const toResurrected = (write: Write, position: number): Finding => {
    const by = replaced.get(write)!;
    const isGone = (read: Operation): boolean =>
      returned.get(read.invokeIndex)?.includes(write) !== true;
    const firstWitness = witnessesFor(position)?.ofUndoneWrite(by.operation, isGone);
    return { ...replacedFinding(last.operation, write, by), ...present({ firstWitness }) };
  };
  const toLost = (write: Write, position: number): Finding => {
    const isKeptOrReplaced = (read: Operation): boolean => {
      const values = returned.get(read.invokeIndex) ?? [];
      return (
        values.includes(write) || replacedBy(values, meter, write.operation.invokeIndex).has(write)
      );
    };
    const firstWitness = witnessesFor(position)?.ofUndoneWrite(write.operation, isKeptOrReplaced);
    return { ...withStory(lostFinding(last, write), story), ...present({ firstWitness }) };
  };
  return [...resurrected.map(toResurrected), ...lost.map(toLost)];
}

/** Each search for a witness reads the whole key, so only its first few findings get one. */
const witnessedMax = 10;

/** Its evidence ends with the writes that were kept instead. */
const lostFinding = (last: SiblingsResponse, { operation, value }: Write): Finding =>
  violation(
    'lost-value',
    `${describeAtom(value!)}, written by client ${operation.process}, is missing at the end, and no visible write replaced it`,
    [operation, last.operation, ...last.writes.map((kept) => kept.operation)],
  );
