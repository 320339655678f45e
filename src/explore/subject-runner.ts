/** Works through a subject's trials, and confirms what they find. */
import type { TrialDifference } from '../../checkers/explore/oracle.ts';
import type { Disturbance } from '../core/model/explore.ts';
import type { TrialQueue } from './trial-queue.ts';
import type { ExploreContext } from './context.ts';
import type { DatabaseSchema } from './footprint.ts';
import type { PreparedRequests } from './prepared-requests.ts';
import { Unexplorable } from './seams.ts';
import type { RequestPreparer } from './request-preparer.ts';
import { isDamaging, type TrialOutcome, TrialRunner } from './trial-runner.ts';

/** What the visits of all subjects share. */
export interface SharedExploration {
  readonly context: ExploreContext;
  readonly stage: RequestPreparer;
  readonly schema: DatabaseSchema;
  readonly readers: readonly string[];
  /** The keys of the differences that have been reported. */
  readonly known: Set<string>;
  readonly markInconclusive: (subject: string, type: string, why: string) => void;
  readonly onTrial: (subject: string) => void;
  readonly isOverdue: () => boolean;
}

/** Without a disturbance, it showed in a serial order. */
interface Suspicion {
  readonly difference: TrialDifference;
  readonly disturbance?: Disturbance;
}

type Ending = 'done' | 'restart';

const repetitionsMax = 3;
/** A timer of the service may disturb the references, and a cold instance may do extra work. */
const unstableScenesMax = 3;

export class SubjectRunner {
  readonly #shared: SharedExploration;
  readonly #agenda: TrialQueue;
  readonly #isFirst: boolean;
  #suspicion: Suspicion | undefined;
  #hasReferences = false;

  constructor(shared: SharedExploration, agenda: TrialQueue, isFirst: boolean) {
    this.#shared = shared;
    this.#agenda = agenda;
    this.#isFirst = isFirst;
  }

  /** Rejects with an `Unexplorable` if the subject must be given up. */
  async run(): Promise<void> {
    const { context } = this.#shared;
    for (let ending = await this.#playStable(); ending === 'restart';) {
      await context.restart();
      ending = await this.#playRestarted();
    }
  }

  /** Clients log in again only if their sessions have ended, because a login changes the state. */
  async #playRestarted(): Promise<Ending> {
    try {
      return await this.#playStable();
    } catch (error) {
      if (!(error instanceof Unexplorable) || this.#hasReferences) throw error;
      this.#shared.context.requests.logOut();
      return this.#playStable();
    }
  }

  async #playStable(): Promise<Ending> {
    for (let attempt = 1; ; attempt++)
      try {
        this.#hasReferences = false;
        return await this.#play();
      } catch (error) {
        const mayPass = error instanceof Unexplorable && error.type === 'unstable';
        if (!mayPass || this.#hasReferences || attempt === unstableScenesMax) throw error;
      }
  }

  async #play(): Promise<Ending> {
    const { stage, readers, markInconclusive: doubt } = this.#shared;
    const { id, requests, isDuplicate } = this.#agenda.subject;
    const routes = isDuplicate ? requests.slice(0, 1) : requests;
    const quietMs = Math.max(...requests.map((each) => each.quietMs));
    const fillsCaches = !requests.some(({ isRead }) => isRead);
    const setting = { routes, isDuplicate, readers, fillsCaches, quietMs };
    const ending = await stage.withPreparedRequests(setting, (scene) =>
      this.#work(scene).finally(() => {
        for (const link of scene.unread) doubt(id, 'unread-link', unreadLink(link));
      }),
    );
    if (ending !== undefined) return ending;
    if (routes.length === 1 || this.#agenda.coverage.tried > 0 || this.#suspicion)
      throw new Unexplorable('unreached', 'its action no longer gets as far as this request');
    this.#agenda.clear();
    return 'done';
  }

  async #work(scene: PreparedRequests): Promise<Ending> {
    const { context, schema, known, isOverdue } = this.#shared;
    const trials = await TrialRunner.open(context, scene, this.#agenda.subject, schema);
    this.#hasReferences = true;
    this.#agenda.plan(trials.references);
    if (this.#suspicion !== undefined && (await this.#confirm(trials))) return 'restart';
    trials.recordReferences(false);
    const { serialViolation: difference } = trials.oracle;
    if (difference !== undefined && !known.has(difference.key)) {
      this.#suspicion = { difference };
      return 'restart';
    }
    for (let next; !isOverdue() && (next = this.#agenda.peek(this.#isFirst));)
      if (await this.#try(trials, next)) return 'restart';
    await trials.checkDrift();
    return 'done';
  }

  /** Resolves to whether a restart is needed. */
  async #try(trials: TrialRunner, disturbance: Disturbance): Promise<boolean> {
    const { known, markInconclusive: doubt, onTrial } = this.#shared;
    const { id } = this.#agenda.subject;
    let outcome = await trials.make(disturbance, known);
    this.#agenda.markDone(outcome?.trial.observed);
    onTrial(id);
    if (outcome === undefined) {
      doubt(id, 'not-fired', `a trial did not take effect at ${trials.aimOf(disturbance)}`);
      return false;
    }
    if (outcome.trial.observed.isUnsettled)
      doubt(id, 'unsettled', 'explore.settled did not come true: raise --recovery-bound-seconds');
    // A timer of the service can cause a difference, so a warning must show twice in a row.
    for (let made = 0; outcome !== undefined; made++) {
      const { trial, difference, isRepetition }: TrialOutcome = outcome;
      if (isRepetition) this.#report(difference!);
      if (difference === undefined || known.has(difference.key)) return isDamaging(trial);
      if (difference.grade === 'violation' || isDamaging(trial)) {
        this.#suspicion = { difference, disturbance };
        return true;
      }
      if (made === repetitionsMax) break;
      outcome = await trials.make(disturbance, known, difference);
    }
    doubt(id, 'not-repeated', `a trial at ${trials.aimOf(disturbance)} ends differently each time`);
    return false;
  }

  /** Resolves to whether another restart is needed. */
  async #confirm(trials: TrialRunner): Promise<boolean> {
    const { known, markInconclusive: doubt } = this.#shared;
    const { difference: suspected, disturbance } = this.#suspicion!;
    this.#suspicion = undefined;
    trials.recordReferences(true);
    let found = disturbance ? undefined : trials.oracle.serialViolation;
    let isDamaged = false;
    for (let made = 0; made < repetitionsMax && !found && !isDamaged; made++) {
      const outcome = disturbance && (await trials.make(disturbance, known, suspected));
      if (outcome?.isRepetition) found = outcome.difference;
      isDamaged = outcome !== undefined && isDamaging(outcome.trial);
    }
    const why = `this was seen once, but not on restarted instances: ${suspected.summary}`;
    if (found === undefined) doubt(this.#agenda.subject.id, 'not-repeated', why);
    else this.#report(found);
    // A serial violation that comes and goes would cause restarts without end.
    if (disturbance === undefined) known.add(suspected.key);
    return isDamaged;
  }

  #report({ grade, key, summary }: TrialDifference): void {
    const { known, context } = this.#shared;
    if (grade !== 'note' && !known.has(key)) context.onFinding(grade, summary);
    known.add(key);
  }
}

export const unreadLink = (link: string): string => `dsp cannot read the link ${link}`;
