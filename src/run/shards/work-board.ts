/**
 * Hands the bundles of a sweep to its jobs, so that all end at about the same time. Each bundle
 * goes to one job, and a job is denied one only while another has said that it could do it.
 */
import type { WorkEstimate } from './division.ts';
import type { Assignment, MeasuredTimings, WorkRequest } from './job.ts';

interface JobState {
  /** The bundles that it could still take. */
  readonly offers: ReadonlySet<string>;
  /** The seconds of all work that it knows of, by bundle. */
  readonly seconds: ReadonlyMap<string, number>;
}

export class WorkBoard {
  readonly #owners = new Map<string, number>();
  readonly #jobs = new Map<number, JobState>();
  readonly #timings = new Map<number, MeasuredTimings>();

  /** The seconds of the work that nobody has taken. */
  get openSeconds(): number {
    const open = new Map<string, number>();
    for (const { offers, seconds } of this.#jobs.values())
      for (const bundle of offers)
        if (!this.#owners.has(bundle)) open.set(bundle, seconds.get(bundle)!);
    return sum(open.values());
  }

  assign(job: number, { due, later, implied, timings }: WorkRequest): Assignment {
    if (timings) this.#timings.set(job, timings);
    const seconds = secondsByBundle([...due, ...later, ...implied]);
    this.#jobs.set(job, { offers: bundlesOf([...due, ...later]), seconds });
    const index = this.#choose(job, due);
    if (index === undefined) this.#jobs.set(job, { offers: bundlesOf(later), seconds });
    else this.#owners.set(due[index]!.bundle, job);
    const isOther = ([, owner]: readonly [string, number]): boolean => owner !== job;
    return {
      ...(index !== undefined && { index }),
      taken: [...this.#owners].filter(isOther).map(([bundle]) => bundle),
      workLeft: Math.max(this.#backlogOf(job), index === undefined ? 0 : this.#fairSeconds()),
      timings: [...this.#timings].flatMap(([other, each]) => (other === job ? [] : [each])),
    };
  }

  /** It will take nothing more. What it has taken and not done is reported as missing. */
  leave(job: number): void {
    this.#jobs.delete(job);
  }

  #choose(job: number, due: readonly WorkEstimate[]): number | undefined {
    const { seconds } = this.#jobs.get(job)!;
    const backlog = this.#backlogOf(job);
    const fairSeconds = this.#fairSeconds();
    const fits = (bundle: string): boolean => backlog + seconds.get(bundle)! / 2 <= fairSeconds;
    const isLeastBusyFor = (bundle: string): boolean =>
      [...this.#jobs].every(
        ([other, { offers }]) => !offers.has(bundle) || this.#backlogOf(other) >= backlog,
      );
    const firstWith = (mayTake: (bundle: string) => boolean): number =>
      due.findIndex(({ bundle }) =>
        this.#owners.has(bundle) ? this.#owners.get(bundle) === job : mayTake(bundle),
      );
    return [fits, isLeastBusyFor].map(firstWith).find((index) => index >= 0);
  }

  /** The work of each job that still takes some, if all of it were divided evenly. */
  #fairSeconds(): number {
    const taking = [...this.#jobs]
      .filter(([, { offers }]) => offers.values().some((bundle) => !this.#owners.has(bundle)))
      .map(([job]) => this.#backlogOf(job));
    return (sum(taking) + this.openSeconds) / Math.max(1, taking.length);
  }

  #backlogOf(job: number): number {
    const { seconds } = this.#jobs.get(job)!;
    return sum([...seconds].map(([bundle, each]) => (this.#owners.get(bundle) === job ? each : 0)));
  }
}

const bundlesOf = (work: readonly WorkEstimate[]): Set<string> =>
  new Set(work.map(({ bundle }) => bundle));

function secondsByBundle(work: readonly WorkEstimate[]): Map<string, number> {
  const sums = new Map<string, number>();
  for (const { bundle, seconds } of work) sums.set(bundle, (sums.get(bundle) ?? 0) + seconds);
  return sums;
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((a, b) => a + b, 0);
