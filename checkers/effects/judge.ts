/**
 * Judges the effects of a sweep's actions, entry by entry. The sweep uses it to decide how long to
 * wait and when to stop, and the checker runs it again over the recorded history.
 *
 * Each census gives every action a fresh ruling. A flaw that may heal becomes a violation once it
 * has been certain for the recovery bound. One that is in doubt gets the same time.
 */
import { fields } from '../../src/core/data/fields.ts';
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { ActionLog, type PerformedAction } from '../../src/core/history/performed-actions.ts';
import { stepIn } from '../../src/core/history/sweep-spans.ts';
import type { Census, ServersRead } from '../../src/core/model/effects.ts';
import { kindOfStep } from '../../src/core/model/step-id.ts';
import type { SweepStep } from '../../src/core/model/sweep.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { doneTwice } from './done-twice.ts';
import type { Flaw } from './flaw.ts';
import { halfDone } from './half-done.ts';
import { countIn, EffectLedger } from './ledger.ts';
import { overwriteFlaw } from './overwrites.ts';
import { ReadJudge } from './read-judge.ts';
import { notReadBack } from './stale-reads.ts';
import { learnUsual, type OccasionalEffect, occasionalEffects, type UsualAction } from './usual.ts';
import type { EffectIntents } from '../../src/core/model/intent.ts';
import { preventsPass } from '../intent/caveats.ts';
import { gradeStaleness } from '../intent/grades.ts';
import { Intents } from '../intent/intents.ts';
import { effectAt } from './words.ts';

export interface StepFlaw extends Flaw {
  readonly step: string;
}

interface Step extends SweepStep {
  /** The index of its first entry. */
  readonly from: number;
}

/** A stale read is identified by the write that it misses, because the read is repeated. */
const identityOf = ({ type, actions, mayHeal }: Flaw): string =>
  `${type} ${(mayHeal ? actions.at(-1)! : actions[0]).id}`;

export class EffectJudge {
  readonly log = new ActionLog();
  readonly reads = new ReadJudge();
  /** What each action usually does. One that shows no effect has no entry. */
  readonly usual = new Map<string, UsualAction>();
  readonly occasional = new Map<string, readonly OccasionalEffect[]>();
  readonly violations = new Map<string, StepFlaw>();
  /** The flaws with a caveat that no time can repair, or that have had their time. */
  readonly guesses = new Map<string, StepFlaw>();
  /** The flaws of the last census that may heal and are not violations yet. */
  open: readonly StepFlaw[] = [];
  lastCensus: (Census & Pick<Entry, 'timeNs'>) | undefined;
  readonly declared: EffectIntents;
  readonly #idempotent: readonly string[];
  readonly #ledger = new EffectLedger();
  readonly #steps: Step[] = [];
  readonly #withOnce = new Set<string>();
  readonly #sources = new Map<number, ServersRead>();
  readonly #expiryByAction = new Map<string, ServersRead['cacheExpiry']>();
  /** For the actions that have lost an effect in a crash, the step of that crash. */
  readonly #lostIn = new Map<number, Step>();
  /** When each awaited flaw was first seen. */
  #certainSinceNs = new Map<string, number>();
  /** When the number of those last fell. */
  #progressNs = -Infinity;

  constructor(idempotent: readonly string[], declared: EffectIntents) {
    this.#idempotent = idempotent;
    this.declared = declared;
  }

  intentsOf(action: string): Intents {
    const effects = this.usual.get(action)?.effects ?? [];
    return new Intents(
      this.declared,
      effects.map(({ location }) => effectAt(location)),
    );
  }

  /** The open flaws that keep the run from passing unless they heal. */
  get awaited(): readonly StepFlaw[] {
    return this.open.filter(({ caveat }) => preventsPass(caveat));
  }

  /** The actions from the start of the calm step on. Those of the warm-up precede the census. */
  get judged(): readonly PerformedAction[] {
    const from = this.#steps[0]?.from ?? Infinity;
    return this.log.actions.filter(({ index, returnNs }) => index > from && returnNs < Infinity);
  }

  note(entry: Entry): void {
    this.log.note(entry);
    if (entry.process !== phaseProcess) return;
    if (entry.f === 'once') this.#withOnce.add(String(fields(entry.value)['action']));
    if (entry.f === 'sweep-step') this.#steps.push({ ...stepIn(entry.value), from: entry.index });
    if (entry.f === 'sweep-effects' && this.#steps.length > 0)
      this.#noteCensus(entry.value as Census, entry.timeNs);
  }

  #noteCensus(census: Census, timeNs: number): void {
    this.lastCensus = { ...census, timeNs };
    const actions = this.judged;
    const calm = actions.filter(({ index }) => index < (this.#steps[1]?.from ?? Infinity));
    const calmIds = new Set(this.#steps.length > 1 ? calm.map(({ id }) => id) : []);
    const step = this.#steps.at(-1)!;
    const lost = this.#ledger.add(census.locations, {
      isOverdue: (id) => calmIds.has(id),
      stoppedServer: ['kill', 'restart'].includes(kindOfStep(step.id)) ? step.target : undefined,
    });
    for (const id of lost) this.#lostIn.set(id, step);
    for (const source of census.reads ?? []) this.#sources.set(source.id, source);
    // After a loss, the actions of the calm step no longer show what is usual.
    const successes = this.#lostIn.size > 0 ? [] : calm.filter(({ outcome }) => outcome === 'ok');
    for (const [name, sameName] of Map.groupBy(successes, ({ action }) => action)) {
      const usual = learnUsual(sameName, this.#ledger.locations);
      if (usual) this.usual.set(name, usual);
      this.occasional.set(name, occasionalEffects(sameName, this.#ledger.locations));
    }
    const flaws = [
      ...(census.problem === undefined ? this.#flawsOfWrites(actions, census) : []),
      ...this.reads.update(actions, this.#sources).flatMap((flaw) => this.#gradeStaleRead(flaw)),
      ...(census.overwrites ?? []).flatMap((each) => overwriteFlaw(each, actions) ?? []),
    ];
    this.#rule(flaws, timeNs, census.boundSeconds * nsPerSecond);
  }

  #gradeStaleRead(flaw: Flaw): Flaw[] {
    const [read, write = read] = flaw.actions;
    // dsp follows only some reads to their servers, and the others of that action use the same.
    const source = this.#sources.get(read.id);
    if (source) this.#expiryByAction.set(read.action, source.cacheExpiry);
    const expiry = this.#expiryByAction.get(read.action);
    const isWithoutFault = write.index < (this.#steps[1]?.from ?? Infinity);
    const graded = gradeStaleness({ expiry, isWithoutFault }, this.intentsOf(write.action));
    if (graded === undefined) return [];
    const caveat = graded.caveat ?? flaw.caveat;
    return [{ ...flaw, ...(expiry && graded), caveat, mayHeal: caveat === undefined }];
  }

  #flawsOfWrites(
    actions: readonly PerformedAction[],
    { waiting = [], withTwins = [] }: Census,
  ): Flaw[] {
    const twinned = new Set(withTwins);
    const keys = new Set(actions.map(({ key }) => Number(key)));
    const waitingById = new Map(waiting.map(({ id, where }) => [id, where]));
    const isCalm = this.#steps.length === 1;
    const { locations } = this.#ledger;
    const tables = locations.filter(({ kind }) => kind === 'row');
    const flaws: (Flaw | undefined)[] = [];
    for (const [name, sameName] of Map.groupBy(actions, ({ action }) => action)) {
      for (const action of sameName) {
        if (action.outcome !== 'info') continue;
        const isStored = tables.some((table) => countIn(table, action.id) > 0);
        flaws.push(notReadBack(action, this.#sources.get(action.id), isStored));
      }
      const usual = this.usual.get(name);
      if (usual === undefined) continue;
      const intents = this.intentsOf(name);
      const context = {
        usual,
        intents,
        otherLocations: locations.filter(
          (location) =>
            !intents.is(effectAt(location), 'optional') &&
            usual.effects.every((each) => each.location !== location),
        ),
        waitingAt: (id: number) => waitingById.get(id),
        hasCompleteTwins: (id: number) => twinned.has(id),
        isIdempotent: this.#idempotent.includes(name),
        isAmbiguous: (id: number) => keys.has(id),
      };
      const hasOnce = this.#withOnce.has(name);
      for (const action of sameName) {
        flaws.push(halfDone(action, context));
        if (!keys.has(action.id))
          flaws.push(doneTwice(action, usual, intents, { isCalm, hasOnce }));
      }
    }
    return flaws.filter((flaw) => flaw !== undefined);
  }

  /** Sorts the flaws of one census into violations, guesses and open ones. */
  #rule(flaws: readonly Flaw[], nowNs: number, boundNs: number): void {
    const fresh = flaws.filter((flaw) => !this.violations.has(identityOf(flaw)));
    const certain = fresh.filter(({ mayHeal, caveat }) => mayHeal && preventsPass(caveat));
    const sinceNs = new Map(
      certain.map(identityOf).map((id) => [id, this.#certainSinceNs.get(id) ?? nowNs]),
    );
    if (sinceNs.size < this.#certainSinceNs.size) this.#progressNs = nowNs;
    // A backlog that is still shrinking may only be slow.
    const isCatchingUp = nowNs - this.#progressNs < boundNs / 4;
    const open: StepFlaw[] = [];
    for (const flaw of fresh) {
      const id = identityOf(flaw);
      const inStep = { ...flaw, step: this.#stepOf(flaw) };
      const isOverdue = nowNs - (sinceNs.get(id) ?? nowNs) >= boundNs && !isCatchingUp;
      if (flaw.mayHeal && !isOverdue) open.push(inStep);
      else if (flaw.caveat === undefined) {
        this.violations.set(id, inStep);
        this.guesses.delete(id);
        sinceNs.delete(id);
      } else if (!this.guesses.has(id) || preventsPass(flaw.caveat)) this.guesses.set(id, inStep);
    }
    this.open = open;
    this.#certainSinceNs = sinceNs;
  }

  /** A flaw belongs to its action's step. But a later fault may repeat the work of the calm one. */
  #stepOf({ actions: [{ id, index }], type, caveat }: Flaw): string {
    const step = this.#lostIn.get(id) ?? this.#steps.findLast(({ from }) => from < index)!;
    const isRepeatedLater = step === this.#steps[0] && type === 'took-effect-twice' && !caveat;
    return (isRepeatedLater ? this.#steps.at(-1)! : step).id;
  }
}
