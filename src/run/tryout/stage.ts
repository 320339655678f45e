/**
 * The results of a tryout (`dsp try`), which checks a configuration and never judges the system.
 * Each stage reports what it saw, or throws the first thing to fix.
 */
import { DspError } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';

export type StageName =
  | 'start'
  | 'calls'
  | 'cut'
  | 'restart'
  | 'data'
  | 'faults'
  | 'events'
  | 'settings';

export interface StageResult {
  /** `warning`: a run is possible, but tests less than it seems to. */
  readonly outcome: 'ok' | 'warning' | 'skipped';
  readonly summary: string;
  readonly notes?: readonly string[];
}

export const skipped = (summary: string): StageResult => ({ outcome: 'skipped', summary });

/** A stage that worked. It becomes a warning if there are notes. */
export const worked = (summary: string, notes: readonly string[] = []): StageResult => ({
  outcome: notes.length === 0 ? 'ok' : 'warning',
  summary,
  notes,
});

/** Something to fix. The hint names the fields concerned. */
export class TryoutProblem extends DspError {
  /** The node whose log may explain it. */
  readonly node: NodeId | undefined;

  constructor(message: string, hint: string, node?: NodeId) {
    super('environment', message, { hint });
    this.node = node;
  }
}

/** A call got no response in time. Any node may be the one that it waited for. */
export class TryoutTimeout extends TryoutProblem {}
