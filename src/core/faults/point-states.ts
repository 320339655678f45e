/** The crash states that a disk has offered at each point, and how a crash chooses among them. */

/** What a node was doing when it made a call. */
export type NodePhase = 'first-start' | 'start' | 'running';

export interface SeenState {
  readonly name: string;
  /** Equal for states that follow the same calls and lose the same things, at whatever point. */
  readonly key: string;
  /** In how many of the samples it was on offer. */
  readonly count: number;
}

export interface PointStates {
  /** The name of the point. */
  readonly point: string;
  readonly phase: NodePhase;
  /** How many times the disk has looked at its states there. */
  readonly samples: number;
  readonly states: readonly SeenState[];
}

/** Stands for the harshest state that is on offer. */
export const harshestState = 'harshest';

/** The node passes its point until the disk offers this state. */
export interface StateChoice {
  readonly name: string;
  /** The keys of states that have been tried. */
  readonly except?: readonly string[] | undefined;
  /** This long after the node first passed the point, the harshest state will do instead. */
  readonly patienceMs?: number;
}
