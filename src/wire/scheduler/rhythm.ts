/** Measures how often the idle service repeats a statement. */

/** Statements that are closer together may belong to one run of a timer. */
const sameRunMsMax = 20;
/** So many of them in a row are a fast timer after all. */
const sameRunBeatsMax = 10;

/** A poller may double its pause each time, and any timer may be a little late. */
const overdueFactor = 2.5;
const lateMsMax = 200;

interface NodeRhythm {
  /** Undefined before the first statement of each period of learning. */
  lastMs: number | undefined;
  longestGapMs: number;
  beats: number;
}

export class Rhythm {
  readonly #byNode = new Map<string, NodeRhythm>();

  /**
   * The longest silence of the most regular node. Instances that share a lock take turns, so the
   * others may skip runs. Undefined until a node has sent the statement in two runs.
   */
  get periodMs(): number | undefined {
    const periods = [...this.#byNode.values()]
      .filter(({ longestGapMs, beats }) => longestGapMs > sameRunMsMax || beats > sameRunBeatsMax)
      .map(({ longestGapMs }) => Math.ceil(longestGapMs));
    return periods.length === 0 ? undefined : Math.min(...periods);
  }

  /** Whether the latest period of learning has seen a series that then stopped. */
  hasStopped(nowMs: number): boolean {
    const lastMs = Math.max(...this.#byNode.values().map((each) => each.lastMs ?? -Infinity));
    return (
      lastMs > -Infinity && nowMs - lastMs > overdueFactor * (this.periodMs ?? Infinity) + lateMsMax
    );
  }

  beat(node: string, atMs: number): void {
    const { lastMs = atMs, longestGapMs = 0, beats = 0 } = this.#byNode.get(node) ?? {};
    const gapMs = Math.max(longestGapMs, atMs - lastMs);
    this.#byNode.set(node, { lastMs: atMs, longestGapMs: gapMs, beats: beats + 1 });
  }

  /** Statements may have been missed since the last one. */
  interrupt(): void {
    for (const each of this.#byNode.values()) each.lastMs = undefined;
  }
}
