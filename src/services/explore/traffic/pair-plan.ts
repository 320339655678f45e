/** Decides which pairs of recorded traffic race, and replaces those that were inconclusive. */
import type { ExploreSettings } from '../../../core/model/explore.ts';
import type { SourceHost } from '../request-source.ts';
import type { PlannedSubject } from '../subjects.ts';
import type { PairSearch } from './pairs.ts';

export interface PairProposal {
  /** The subject's id. Of several proposals with one id, one is planned at a time. */
  readonly id: string;
  readonly search: PairSearch;
  /** Given for a pair that `--depth first` may leave out. */
  readonly endpoints?: readonly string[];
  /** The handlers that may save a stale row in it, each as an endpoint and a table. */
  readonly suspects?: readonly string[];
}

/** At `--depth first`, a pair is left out if both of its endpoints are in this many already. */
const firstPassPartnersMax = 2;
const attemptsPerSubjectMax = 3;

export class PairPlan {
  readonly #host: SourceHost;
  readonly #isFirstPass: boolean;
  /** Those whose search has not ended. */
  readonly #open = new Set<PairProposal>();
  /** By subject, unless it was inconclusive. */
  readonly #planned = new Map<string, PairProposal>();
  readonly #attempts = new Map<string, number>();

  constructor({ depth, only = [] }: ExploreSettings, host: SourceHost) {
    this.#host = host;
    this.#isFirstPass = depth === 'first' && only.length === 0;
  }

  /** How many pairs of endpoints were left out, to keep a first pass short. */
  get omittedCount(): number {
    const omitted = this.#open.values().filter((each) => this.#isRedundant(each));
    return new Set(omitted.map(({ id }) => id)).difference(this.#attempts).size;
  }

  /** Takes the best proposals first, and resolves to the subjects that they give. */
  async add(proposals: readonly PairProposal[]): Promise<PlannedSubject[]> {
    for (const proposal of proposals) this.#open.add(proposal);
    const subjects = await this.#planOpen();
    if (proposals.length > 0 && this.#host.isOutOfTime()) {
      const why = 'the time limit came before all pairs were planned';
      this.#host.markInconclusive('', 'not-begun', why);
    }
    return subjects;
  }

  /** Other requests for these subjects, and the pairs that were left out in favour of them. */
  replace(inconclusive: Iterable<string>): Promise<PlannedSubject[]> {
    for (const id of inconclusive) this.#planned.delete(id);
    return this.#planOpen();
  }

  async #planOpen(): Promise<PlannedSubject[]> {
    const subjects: PlannedSubject[] = [];
    for (const proposal of this.#open) {
      const { id } = proposal;
      const attempts = this.#attempts.get(id) ?? 0;
      if (this.#host.isOutOfTime()) break;
      if (this.#planned.has(id) || attempts === attemptsPerSubjectMax) continue;
      if (attempts === 0 && this.#isRedundant(proposal)) continue;
      const subject = await this.#nextOf(proposal);
      if (subject === undefined) continue;
      this.#planned.set(id, proposal);
      this.#attempts.set(id, attempts + 1);
      subjects.push(subject);
    }
    return subjects;
  }

  async #nextOf(proposal: PairProposal): Promise<PlannedSubject | undefined> {
    const { id, search } = proposal;
    this.#host.showProgress(id, `planning ${id}`);
    try {
      const next = await search.next();
      if (!next.done) return { id, requests: next.value, isDuplicate: false };
    } catch (error) {
      this.#host.giveUp(id, error);
    }
    this.#open.delete(proposal);
    return undefined;
  }

  /** Each suspect needs a pair in which it is one, however often it is the victim in others. */
  #isRedundant({ endpoints, suspects = [] }: PairProposal): boolean {
    if (!this.#isFirstPass || endpoints === undefined) return false;
    const planned = [...this.#planned.values()];
    const hasEnoughPartners = (endpoint: string): boolean =>
      planned.filter((each) => each.endpoints?.includes(endpoint)).length >= firstPassPartnersMax;
    const isTested = (suspect: string): boolean =>
      planned.some((each) => each.suspects?.includes(suspect));
    return endpoints.every(hasEnoughPartners) && suspects.every(isTested);
  }
}
