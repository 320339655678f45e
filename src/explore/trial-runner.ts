/** Makes the references and the trials of one scene, and records them. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type TrialDifference, Oracle } from '../../checkers/explore/oracle.ts';
import type {
  Actor,
  Disturbance,
  Observation,
  References,
  Subject,
  Trial,
} from '../core/model/explore.ts';
import { isServiceCall } from '../core/protocols/registry.ts';
import { briefOf } from '../core/wire/brief.ts';
import type { ExploreContext } from './context.ts';
import { changedPlaces, type DatabaseSchema } from './footprint.ts';
import type { ExecuteOptions, PreparedRequests } from './prepared-requests.ts';
import { Unexplorable } from './seams.ts';
import type { PlannedSubject } from './subjects.ts';

export interface TrialOutcome {
  readonly trial: Trial;
  /** Never a note. */
  readonly difference: TrialDifference | undefined;
  /** Whether it has shown what was suspected. */
  readonly isRepetition: boolean;
}

/** For a fault to fire, and for a request to end as usual: drivers reconnect after a delay. */
const pausesMs = [0, 50, 250, 1000];
const repairMs = 400;
const outsideState = 'it depends on state that dsp cannot reset, such as a cache in the service';

export class TrialRunner {
  readonly references: References;
  readonly oracle: Oracle;
  readonly #context: ExploreContext;
  readonly #scene: PreparedRequests;
  readonly #subject: Subject;
  readonly #everyone: readonly Actor[];

  static async open(
    context: ExploreContext,
    scene: PreparedRequests,
    { id, requests }: PlannedSubject,
    schema: DatabaseSchema,
  ): Promise<TrialRunner> {
    const named = scene.participants.actors.map(({ action: { line }, node }, actor) => {
      const request = requests[actor]!;
      return { id: request.id, action: request.action, line: line!, node };
    });
    const isOpenEnded = requests.some((each) => each.isOpenEnded);
    const references = { ...(await referencesOf(scene)), ...schema, isOpenEnded };
    const trials = new TrialRunner(context, scene, { id, requests: named }, references);
    const all = [...references.alone, ...references.serial].flat();
    if (all.some(({ isUnsettled }) => isUnsettled))
      throw new Unexplorable(
        'unsettled',
        'explore.settled does not come true, even without a fault',
      );
    const { instability } = trials.oracle;
    if (instability !== undefined) throw new Unexplorable('unstable', instability);
    // Under a rate limit, every trial would agree with its references.
    const replies = references.alone.map(([run], actor) => run!.replies[actor]!);
    if (replies.every(({ outcome }) => outcome !== 'accepted'))
      throw new Unexplorable('never-succeeds', `it gets ${replies[0]!.status} even undisturbed`);
    const isIdle = all.every(({ rows }) => changedPlaces(rows, schema).length === 0);
    if (isIdle && requests.every(({ changesRows, isRead }) => changesRows && !isRead))
      throw new Unexplorable('unstable', `it changed rows only the first time: ${outsideState}`);
    return trials;
  }

  private constructor(
    context: ExploreContext,
    scene: PreparedRequests,
    subject: Subject,
    references: References,
  ) {
    this.#context = context;
    this.#scene = scene;
    this.#subject = subject;
    this.references = references;
    this.oracle = new Oracle(subject, references);
    this.#everyone = [...subject.requests.keys()];
  }

  recordReferences(isRestarted: boolean): void {
    const { nothing, alone, serial } = this.references;
    const shortened = (runs: readonly Observation[]) =>
      this.oracle.serialViolation ? runs : runs.map(withOnlyCalls);
    const runs = { nothing, alone: alone.map(shortened), serial: serial.map(shortened) };
    const references = { ...this.references, ...runs };
    this.#context.note('explore-subject', { subject: this.#subject, references, isRestarted });
  }

  /**
   * Undefined if the disturbance does not fire. Waits for a repair only if a difference is new.
   */
  async make(
    disturbance: Disturbance,
    known: ReadonlySet<string>,
    suspected?: TrialDifference,
  ): Promise<TrialOutcome | undefined> {
    const observed = await this.#fire(disturbance);
    if (observed === undefined) return undefined;
    let trial: Trial = { disturbance, observed };
    const first = this.#judge(trial);
    if (first && !known.has(first.key) && !isDamaging(trial)) {
      // Unless it shows a repair or a crash, the later look only adds the work of timers.
      const later = { disturbance, observed: await this.#scene.lookAgain(observed, repairMs) };
      if (this.#judge(later) === undefined || isDamaging(later)) trial = later;
    }
    if (first && this.#judge(trial) && !isDamaging(trial))
      trial = { ...trial, again: withOnlyCalls(await this.#undisturbed({ continues: true })) };
    if (disturbance.kind !== 'race' && !isDamaging(trial)) trial = await this.#recovered(trial);
    const difference = this.#judge(trial);
    const isRepetition =
      suspected !== undefined &&
      (difference?.key === suspected.key ||
        (difference?.grade === 'violation' && suspected.grade === 'violation'));
    const kept = isRepetition ? trial.observed : withOnlyCalls(trial.observed);
    const grade = difference?.grade === 'violation' && { isViolation: true as const };
    this.#context.note('explore-trial', { ...trial, observed: kept, isRepetition, ...grade });
    return { trial, difference, isRepetition };
  }

  /** The statement at which the disturbance acts, without its values. */
  aimOf(disturbance: Disturbance): string {
    const aim = disturbance.kind === 'race' ? disturbance.switches.at(-1) : disturbance.statement;
    const all = this.references.alone.flat().flatMap(({ statements }) => statements);
    const { protocol, text } = all.find(({ id }) => id === aim) ?? {};
    return text === undefined ? 'one of its statements' : briefOf(protocol, text);
  }

  /** Throws unless the requests still end as their references do. */
  async checkDrift(): Promise<void> {
    for (const ms of pausesMs) {
      await this.#pause(ms);
      if (this.oracle.matches(await this.#undisturbed({ isBrief: true }))) return;
    }
    throw new Unexplorable('unstable', `it no longer ends as it did at first: ${outsideState}`);
  }

  async #fire(disturbance: Disturbance): Promise<Observation | undefined> {
    for (const ms of pausesMs) {
      await this.#pause(ms);
      const { observed, hasFired } = await this.#scene.execute(this.#everyone, { disturbance });
      if (hasFired) return observed;
    }
    return undefined;
  }

  async #recovered(trial: Trial): Promise<Trial> {
    const endMs = performance.now() + this.#context.boundMs;
    for (let attempt = 0; ; attempt++) {
      const control = await this.#undisturbed({ isBrief: true });
      const { crash, replies } = control;
      if (crash !== undefined) return { ...trial, observed: { ...trial.observed, crash } };
      if (this.oracle.matches(control)) return trial;
      if (replies[0]!.outcome === 'accepted' || replies[0]!.outcome === 'refused')
        return this.checkDrift().then(() => trial);
      if (performance.now() > endMs) return { ...trial, unrecovered: control };
      await this.#pause(pausesMs[attempt] ?? pausesMs.at(-1)!);
    }
  }

  async #undisturbed(manner: ExecuteOptions): Promise<Observation> {
    return (await this.#scene.execute(this.#everyone, manner)).observed;
  }

  #judge(trial: Trial): TrialDifference | undefined {
    const difference = this.oracle.judge(trial);
    return difference?.grade === 'note' ? undefined : difference;
  }

  async #pause(ms: number): Promise<void> {
    if (ms > 0) await sleep(ms, undefined, { signal: this.#context.signal });
  }
}

/** Whether the service needs a restart before the next trial. */
export const isDamaging = ({ observed, again, unrecovered }: Trial): boolean =>
  (unrecovered ?? observed.crash ?? again?.crash) !== undefined ||
  observed.replies.some((reply) => reply?.outcome === 'timeout');

const withOnlyCalls = (observed: Observation): Observation => ({
  ...observed,
  statements: observed.statements.filter(({ protocol }) => isServiceCall(protocol)),
});

async function referencesOf(
  scene: PreparedRequests,
): Promise<Pick<References, 'nothing' | 'alone' | 'serial' | 'later'>> {
  const run = async (order: readonly Actor[], manner?: ExecuteOptions) =>
    (await scene.execute(order, manner)).observed;
  const actors = [...scene.participants.actors.keys()];
  const before = await run([]);
  const [alone, serial]: [Observation[][], Observation[][]] = [[], []];
  const later: Observation['replies'][] = [];
  for (const actor of actors) alone.push([await run([actor]), await run([actor])]);
  for (const first of actors) {
    const order = [first, actors.length - 1 - first];
    serial.push([await run(order), await run(order)]);
    if (actors.length > 1)
      later.push((await run(actors, { continues: true, isBrief: true })).replies);
  }
  return { nothing: [before, await run([])], alone, serial, later };
}
