/**
 * Remembers the locks that no database reports, so that a race need not sit them out again. The
 * holder is the request that the race has preempted, and the waiter is the other one.
 *
 *     the waiter   as for                                   a later race passes the turn
 *     spins        SET NX, a try-lock, NOWAIT, a flag       at its second attempt
 *     is silent    a mutex in the process, an empty pool    after a short silence
 *
 * The first race waits in full, because the waiter may go on without the lock, or the lock may
 * expire. So does a repetition of that race, which must be able to confirm what it has found.
 */
import type { ClientRequest, TrackedStatement } from './channel.ts';
import type { StatementRecorder } from './statement-recorder.ts';
import { templateOf } from './templates.ts';
import { hasEmptyResult } from './traffic-profile.ts';

/** One of the two requests of a race. */
export interface Contender {
  readonly request: ClientRequest;
  /** The ids of the statements that it sends undisturbed. */
  readonly usualIds: ReadonlySet<string>;
}

/** What earlier races have shown, by the requests and what the waiter had sent. */
export class KnownLocks {
  /** The value identifies the race that has shown it. */
  readonly spins = new Map<string, string>();
  /** The holder had the lock from its `first` statement until about its `last`, counted from 1. */
  readonly silences = new Map<string, { readonly first: number; readonly last: number }>();
}

/**
 * A waiter needs a moment to wake up. So its silence shows that the holder has the lock only if
 * it lasts while the holder sends this many more statements.
 */
const wakeUpStatements = 2;

/** Applies the known locks to one race, and adds what that race shows. */
export class LockWatch {
  readonly #known: KnownLocks;
  readonly #recorder: StatementRecorder;
  readonly #holder: Contender;
  readonly #waiter: Contender;
  readonly #race: string;
  /** Set once the waiter has lost its turn in silence. The numbers count their statements. */
  #silence: { key: string; ofHolder: number; ofWaiter: number; wasCutShort: boolean } | undefined;

  /** `plan` identifies the race among those of the same requests. */
  constructor(
    known: KnownLocks,
    recorder: StatementRecorder,
    [holder, waiter]: readonly [Contender, Contender],
    plan: string,
  ) {
    this.#known = known;
    this.#recorder = recorder;
    this.#holder = holder;
    this.#waiter = waiter;
    this.#race = `${nameOf(holder)} ${plan}`;
  }

  /** Whether the waiter is in a loop that has led nowhere before. */
  get isKnownSpin(): boolean {
    const loop = this.#known.spins.size > 0 ? this.#loop() : [];
    if (loop.length === 0) return false;
    const races = [this.#spinKey(loop, true), this.#spinKey(loop, false)].flatMap(
      (key) => this.#known.spins.get(key) ?? [],
    );
    return races.length > 0 && !races.includes(this.#race);
  }

  /** Whether the waiter has been silent here before, while the holder passed its present point. */
  get isKnownSilence(): boolean {
    const held = this.#known.silences.size > 0 && this.#known.silences.get(this.#silenceKey());
    const point = this.#statementsOf(this.#holder).length;
    return !!held && held.first < point && point + wakeUpStatements <= held.last;
  }

  /** The waiter has lost its turn, after the full time or because of `isKnownSilence`. */
  noteLostTurn(wasCutShort: boolean): void {
    const loop = this.#loop();
    if (loop.length > 0) {
      // A lock of the database has no lease, so it does not matter which request holds it.
      const isOfDatabase = loop.some((each) => each.decoded.access.locks && isRefusal(each));
      return this.#rememberSpin(this.#spinKey(loop, !isOfDatabase));
    }
    const [ofHolder, ofWaiter] = [this.#holder, this.#waiter].map(
      (each) => this.#statementsOf(each).length,
    ) as [number, number];
    this.#silence = { key: this.#silenceKey(), ofHolder, ofWaiter, wasCutShort };
  }

  /**
   * The waiter has finished in its first turn. If it has given up on a lock and changed nothing,
   * the point at which the holder waits makes no difference.
   */
  noteResponse(): void {
    const loop = this.#loop();
    const isWrite = (each: TrackedStatement): boolean =>
      each.decoded.access.kind === 'write' && !isRefusal(each);
    if (loop.some(isRefusal) && !this.#statementsOf(this.#waiter).some(isWrite))
      this.#rememberSpin(this.#spinKey(loop, true));
  }

  /** Ends the race. Returns false if a silence was cut short, and may not have been a lock's. */
  conclude(): boolean {
    if (this.#silence === undefined) return true;
    const { key, ofHolder, ofWaiter, wasCutShort } = this.#silence;
    const all = [...this.#recorder.tracked.values()];
    const resumed = this.#statementsOf(this.#waiter)[ofWaiter];
    const last = all
      .slice(0, resumed && all.indexOf(resumed))
      .filter(({ owner }) => owner === this.#holder.request).length;
    const { silences } = this.#known;
    // The statements of a waiter that resumes out of turn may be taken for the holder's.
    const isHolderAsUsual = this.#statementsOf(this.#holder).every(({ facts }) =>
      this.#holder.usualIds.has(facts.id),
    );
    const hasLasted = isHolderAsUsual && ofHolder + wakeUpStatements <= last;
    if (!wasCutShort) {
      if (hasLasted) silences.set(key, { first: ofHolder, last });
      return true;
    }
    const isLikeBefore =
      hasLasted && last > (silences.get(key)?.last ?? Infinity) - wakeUpStatements;
    if (!isLikeBefore) silences.delete(key);
    return isLikeBefore;
  }

  #rememberSpin(key: string): void {
    if (!this.#known.spins.has(key)) this.#known.spins.set(key, this.#race);
  }

  /** The waiter's statements that have had an earlier one's result, and that it usually lacks. */
  #loop(): TrackedStatement[] {
    const seen = new Set<string>();
    return this.#statementsOf(this.#waiter).filter((each) => {
      if (each.decoded.exchange.endedNs === undefined) return false;
      const attempt = attemptOf(each);
      const isRepeated = seen.has(attempt);
      seen.add(attempt);
      return isRepeated && !this.#waiter.usualIds.has(each.facts.id);
    });
  }

  #spinKey(loop: readonly TrackedStatement[], dependsOnHolder: boolean): string {
    const sent = this.#statementsOf(this.#waiter)
      .filter(({ decoded }) => decoded.access.kind !== 'rollback')
      .map(({ decoded }) => templateOf(decoded.exchange));
    const holder = dependsOnHolder ? nameOf(this.#holder) : '';
    const attempts = loop.filter(({ decoded }) => !isBoundary(decoded.access.kind)).map(attemptOf);
    return JSON.stringify([holder, nameOf(this.#waiter), distinct(sent), distinct(attempts)]);
  }

  #silenceKey(): string {
    const sent = this.#statementsOf(this.#waiter).map(({ facts }) => withoutActor(facts.id));
    const isSameNode = this.#holder.request.node === this.#waiter.request.node;
    return JSON.stringify([nameOf(this.#holder), nameOf(this.#waiter), isSameNode, sent]);
  }

  #statementsOf({ request }: Contender): TrackedStatement[] {
    return [...this.#recorder.tracked.values()].filter(({ owner }) => owner === request);
  }
}

const isBoundary = (kind: string): boolean => ['begin', 'commit', 'rollback'].includes(kind);

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].toSorted();

const withoutActor = (id: string): string => id.slice(id.indexOf(':') + 1);

/** Identifies a request in all its preparations and subjects, whose ids differ. */
const nameOf = ({ request: { line = '' }, usualIds }: Contender): string =>
  [
    line.replaceAll(/[^/?&=]*\d[^/?&=]*/g, '_'),
    ...distinct([...usualIds].map(withoutActor)),
  ].join();

/** A long number in a result, such as the time that a lock has left, may differ each time. */
const attemptOf = ({ decoded: { exchange } }: TrackedStatement): string =>
  `${templateOf(exchange)} ${exchange.result?.replaceAll(/\d{2,}/g, '_')}`;

/** Whether the statement has asked for a lock or tried a write, and got an error, false or none. */
function isRefusal({ decoded: { access, exchange } }: TrackedStatement): boolean {
  if (!access.locks && access.kind !== 'write') return false;
  const isFalse = /^[^=]+='?(f|false|0)'?$/.test(exchange.result ?? '');
  return exchange.isError === true || isFalse || hasEmptyResult(exchange);
}
