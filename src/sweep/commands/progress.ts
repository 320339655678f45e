/**
 * Decides whether the commands make progress. Drivers exit with 0 on errors, so that needs signs
 * from elsewhere: every sign that each round without a fault has shown must recur after healing.
 */
import type { NodeId } from '../../core/model/ids.ts';
import { shortened } from '../../core/text/visible-text.ts';
import type { Replies } from './replies.ts';
import type { WriteTally } from './requests.ts';
import type { CommandResult } from './runner.ts';

/** A period in which commands ran without a fault. */
export interface Round {
  readonly results: readonly CommandResult[];
  readonly writes: WriteTally;
  readonly replies: Replies;
  /** Zero where dsp does not serve the disks. */
  readonly diskWrites: number;
  readonly seconds: number;
}

/** A goal is a `sometimes` or `reachable` assertion of the commands, identified by its message. */
export type Sign = ProvingSign | `goal:${string}`;
type ProvingSign = keyof typeof provingSigns;

const goalPrefix = 'goal:';

const provingSigns = {
  accepted: 'the nodes accepted writes',
  stored: 'the nodes wrote to their disks',
  printed: 'the output matched the pattern of progress',
};

/** Timers and heartbeats write too. A round must exceed them, and have a share of its usual. */
const disk = { idleFactor: 3, usualShareMin: 0.1 };

export class Progress {
  readonly signs: readonly Sign[];
  /** The nodes that refuse some requests even without a fault, as a replica does. */
  readonly usualRefusers: ReadonlySet<NodeId>;
  readonly #idleWritesPerSecond: number;
  readonly #diskWritesMin: number;
  /** The kinds of writes that were accepted without a fault, and never refused. */
  readonly #reliableKinds: ReadonlySet<string>;

  constructor(calm: readonly Round[], idleWritesPerSecond: number) {
    this.usualRefusers = new Set(calm.flatMap(({ replies }) => [...replies.refusals.keys()]));
    this.#idleWritesPerSecond = idleWritesPerSecond;
    this.#diskWritesMin = disk.usualShareMin * Math.min(...calm.map((each) => each.diskWrites));
    const ofRounds = calm.map((round) => this.signsIn(round));
    this.signs = [...ofRounds.reduce((common, each) => common.intersection(each))];
    this.#reliableKinds = reliableKindsIn(calm.map(({ writes }) => writes));
  }

  /** A goal may be met by a driver that has reached no node, so goals alone are not enough. */
  get isProof(): boolean {
    return this.signs.some(provesProgress);
  }

  get showsAcceptedWrites(): boolean {
    return this.signs.includes('accepted');
  }

  get showsPattern(): boolean {
    return this.signs.includes('printed');
  }

  signsIn({ results, writes, diskWrites, seconds }: Round): Set<Sign> {
    const idleWrites = disk.idleFactor * this.#idleWritesPerSecond * seconds;
    const goals = results
      .flatMap(({ reports }) => reports)
      .filter(({ kind, condition }) =>
        kind === 'sometimes' ? condition === true : kind === 'reachable' && condition !== undefined,
      );
    const signs = new Set<Sign>();
    if (writes.hasDurableWrite) signs.add('accepted');
    if (diskWrites > Math.max(idleWrites, this.#diskWritesMin)) signs.add('stored');
    if (results.some(({ showsProgress }) => showsProgress)) signs.add('printed');
    for (const { message } of goals) signs.add(`${goalPrefix}${message}`);
    return signs;
  }

  /** What is lacking after this round and the signs `seen` since healing; undefined if nothing. */
  whatLacks({ writes }: Round, seen: ReadonlySet<Sign>): string | undefined {
    const refusal = writes.refused
      .entries()
      .find(([kind]) => this.#reliableKinds.has(kind) && !writes.accepted.has(kind));
    if (refusal) return `every ${refusal[0]} was refused: ${shortened(refusal[1], 100)}`;
    const lacking = this.signs.find((sign) => !seen.has(sign));
    return lacking && `dsp no longer observed that ${describeSign(lacking)}`;
  }
}

export const provesProgress = (sign: Sign): sign is ProvingSign =>
  Object.hasOwn(provingSigns, sign);

/** As a clause. */
export const describeSign = (sign: Sign): string =>
  provesProgress(sign) ? provingSigns[sign] : `"${sign.slice(goalPrefix.length)}" was met`;

/**
 * A node must accept a verb again only if several nodes did, and none refused it. A sole primary
 * may be a replica after the fault.
 */
function reliableKindsIn(tallies: readonly WriteTally[]): Set<string> {
  const refused = new Set(tallies.flatMap((each) => [...each.refused.keys()]));
  const kinds = new Set(tallies.flatMap((each) => [...each.accepted])).difference(refused);
  const atNodes = new Map(tallies.flatMap((each) => [...each.verbsAtNodes]));
  for (const [verb, entries] of Map.groupBy(atNodes, ([, each]) => each))
    if (entries.length < 2 || refused.has(verb)) for (const [kind] of entries) kinds.delete(kind);
  return kinds;
}
