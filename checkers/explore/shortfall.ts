/**
 * Describes which of its usual effects a disturbed request lacks, in the terms of the grades that
 * `dsp explore` shares with the sweep (`checkers/intent`).
 */
import { fields } from '../../src/core/data/fields.ts';
import type { Statement } from '../../src/core/model/explore.ts';
import { type EffectCaveat, harmless } from '../intent/caveats.ts';
import type { LeftEffect, MissingEffect } from '../intent/damage.ts';
import type { Shortfall } from '../intent/grades.ts';
import { isStateWord } from '../intent/polls.ts';
import { receiptOfRepetition } from '../intent/responses.ts';
import { factsAt, type MaskedObservation, type ReferenceBaseline } from './baseline.ts';
import {
  effectOfCall,
  effectOfFact,
  effectiveCalls,
  effectsOfRun,
  receiptOfCalls,
} from './effects.ts';
import { essential, isCellFact, type RowFact, subtractFacts } from './facts.ts';
import { isBookkeepingColumn } from './names.ts';
import { redirectCaveat, type TrialEvidence } from './ruling.ts';
import { unranked } from './symbols.ts';

export interface LackedEffect extends MissingEffect {
  /** The title of a finding about it: its table, its column or its route. */
  readonly title: string;
  readonly fact?: RowFact;
  readonly call?: Statement;
}

export type TrialShortfall = Omit<Shortfall<LackedEffect>, 'uncertainty' | 'fallback'>;

export function shortfallOf(evidence: TrialEvidence): TrialShortfall {
  const { baseline, run, succeeded } = evidence;
  const { stamps = [] } = baseline.references;
  const missing = [...missingRows(baseline, run), ...missingCalls(baseline, [run])];
  const retry = retryOutcomeOf(evidence, missing);
  return {
    isAcknowledged: succeeded[0]!,
    missing,
    // A retry that completes the request has set its stamps again.
    left: leftEffects(baseline, run).filter(
      ({ name }) => retry !== 'completes' || !stamps.includes(name),
    ),
    isDeferred: run.replies[0]?.status === '202' && !baseline.predatesIntents,
    isResent: baseline.subject.requests[0]!.isIdempotent === true && retry === 'completes',
    retry,
  };
}

/** The references show whether each call of a route makes a new object. */
function leftEffects({ references }: ReferenceBaseline, run: MaskedObservation): LeftEffect[] {
  const callsByName = Map.groupBy(
    [run, ...references.alone[0]!].flatMap((each) => Array.from(effectiveCalls(each))),
    ([route, [call]]) => effectOfCall(route, call!).name,
  );
  return effectsOfRun(run).map((effect) => {
    if (effect.kind !== 'call') return effect;
    const calls = callsByName.get(effect.name)!.map(([, all]) => all);
    return Object.assign(effect, { receipt: receiptOfCalls(calls) });
  });
}

/** The facts that are neither bookkeeping nor optional. */
export const requiredFacts = (
  { intents }: ReferenceBaseline,
  facts: readonly RowFact[],
): RowFact[] => essential(facts).filter((fact) => !intents.is(effectOfFact(fact), 'optional'));

function missingRows(baseline: ReferenceBaseline, run: MaskedObservation): LackedEffect[] {
  const once = baseline.alone[0]!;
  const { stamps = [] } = baseline.references;
  const byLabel = (facts: readonly RowFact[]) => Map.groupBy(facts, ({ label }) => label);
  const unusual = byLabel(subtractFacts(run.facts, once.facts));
  const lacked = byLabel(essential(subtractFacts(once.facts, run.facts)));
  return [...lacked].flatMap(([label, facts]): LackedEffect[] => {
    const fact = facts[0]!;
    const found = unusual.get(label) ?? [];
    const whole = { ...effectOfFact(fact), title: fact.name, fact };
    if (isCellFact(fact)) {
      const unfinished = found[0] && kindOfValue(found[0].value, fact.value);
      return [{ ...whole, unfinished, isStamp: stamps.includes(fact.name) }];
    }
    if (fact.kind !== 'insert' || found.length < facts.length) return [whole];
    // Rows that differ only in the numbers of their symbols lack nothing.
    return Array.from(differingColumns(facts, found), (column) => {
      const name = `${fact.table}.${column}`;
      const unfinished = kindOfValue(fields(found[0]!.value)[column], fields(fact.value)[column]);
      return { ...whole, kind: 'column', name, unfinished, isStamp: stamps.includes(name) };
    });
  });
}

const kindOfValue = (found: unknown, usual: unknown): MissingEffect['unfinished'] =>
  isStateWord(found) && isStateWord(usual) ? 'word' : 'other';

function differingColumns(usual: readonly RowFact[], found: readonly RowFact[]): string[] {
  const valuesOf = (rows: readonly RowFact[], column: string): Set<string> =>
    new Set(Array.from(new Set(rows), ({ value }) => unranked(fields(value)[column])));
  return Object.keys(fields(usual[0]!.value)).filter(
    (column) =>
      !isBookkeepingColumn(column) && !valuesOf(usual, column).isSubsetOf(valuesOf(found, column)),
  );
}

/** The outside calls that each undisturbed execution makes, and that none of `runs` has made. */
function missingCalls(
  { references }: ReferenceBaseline,
  runs: readonly MaskedObservation[],
): LackedEffect[] {
  const [first, ...others] = references.alone[0]!.map(effectiveCalls);
  const made = runs.map(effectiveCalls);
  const isMissing = (route: string): boolean =>
    others.every((calls) => calls.has(route)) && !made.some((calls) => calls.has(route));
  return Array.from(
    first!.entries().filter(([route]) => isMissing(route)),
    ([route, [call]]) => ({ ...effectOfCall(route, call!), title: route, call: call! }),
  );
}

/** A lost session or a rate limit says nothing about the request. */
export const isTurnedAway = (retry: MaskedObservation | undefined): boolean =>
  /^(401|403|429)/.test(retry?.replies[0]?.status ?? '');

function retryOutcomeOf(
  { baseline, run, retry, succeeded }: TrialEvidence,
  missing: readonly LackedEffect[],
): TrialShortfall['retry'] {
  if (retry === undefined || isTurnedAway(retry)) return undefined;
  const { intents, alone, serial } = baseline;
  const surplusOver = (reference: MaskedObservation): RowFact[] =>
    requiredFacts(baseline, subtractFacts(retry.facts, reference.facts));
  if (succeeded[0]) {
    const isRepeated = (fact: RowFact): boolean =>
      isCellFact(fact) || factsAt(retry, fact).length > factsAt(serial[0]!, fact).length;
    return surplusOver(serial[0]!).some(isRepeated) ? 'repeats' : undefined;
  }
  const lacking = intents.withoutOptional([
    ...missingRows(baseline, retry),
    ...missingCalls(baseline, [run, retry]),
  ]);
  const hasRepeated = surplusOver(alone[0]!).length > 0 || hasActedAgain(baseline, run, retry);
  if (lacking.length === 0) return hasRepeated ? 'repeats' : 'completes';
  const names = new Set(lacking.map(({ name }) => name));
  const isUnchanged = intents.withoutOptional(missing).every(({ name }) => names.has(name));
  const hasStoredMore = requiredFacts(baseline, subtractFacts(retry.facts, run.facts)).length > 0;
  if (hasStoredMore) return surplusOver(alone[0]!).length > 0 ? 'repeats' : undefined;
  // The first request after a failure may still meet a broken connection.
  return isUnchanged && retry.replies[0]?.outcome !== 'failed' ? 'changes-nothing' : undefined;
}

/** Whether the retry has made a call of the first attempt again, and got a second object. */
function hasActedAgain(
  { intents }: ReferenceBaseline,
  run: MaskedObservation,
  retry: MaskedObservation,
): boolean {
  const again = effectiveCalls(retry);
  return [...effectiveCalls(run)].some(([route, calls]) => {
    const effect = effectOfCall(route, calls[0]!);
    const repeated = again.get(route)?.filter(({ hasIdempotencyKey }) => !hasIdempotencyKey) ?? [];
    if (repeated.length === 0 || effect.kind !== 'call') return false;
    if (intents.is(effect, 'optional') || intents.is(effect, 'at-least-once')) return false;
    const results = [...calls, ...repeated].map(({ result = '' }) => result);
    return receiptOfRepetition(results, calls.length) === 'acted';
  });
}

/** One effect for each title: first the rows, sorted by name, and then the calls. */
export const onePerTitle = (missing: readonly LackedEffect[]): LackedEffect[] =>
  [...new Map(missing.map((each) => [each.title, each])).values()].toSorted(
    (a, b) => Number(!a.fact) - Number(!b.fact) || (a.title < b.title ? -1 : 1),
  );

/** A count that has only gone up by one may be a fencing token, unless it blocks the retry. */
export function attemptCountCaveat({
  baseline,
  run,
  retry,
}: TrialEvidence): EffectCaveat | undefined {
  if (retry?.replies[0]?.outcome === 'refused' && !isTurnedAway(retry)) return undefined;
  const stored = requiredFacts(baseline, run.facts);
  const isIncrement = (fact: RowFact): boolean =>
    isCellFact(fact) && Number(fact.value) - Number(fact.before) === 1;
  return stored.length > 0 && stored.every(isIncrement)
    ? harmless('it may only have counted an attempt')
    : undefined;
}

/** Why the reply may not have promised the request's effects. */
export function fallbackOf({ baseline, run }: TrialEvidence): EffectCaveat | undefined {
  const { line, isRead = line.startsWith('GET ') } = baseline.subject.requests[0]!;
  return isRead ? harmless('what a read stores may be optional') : redirectCaveat(run);
}
