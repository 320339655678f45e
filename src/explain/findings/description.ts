/** How the types of findings are described. */

/** What a finding does to the verdict. */
export const effects = {
  safety: 'A violation: the run is `invalid (safety)`.',
  liveness: 'A violation: the run is `invalid (liveness)`.',
  graded: 'A violation. The run is `unknown` instead if dsp is not sure that the system is wrong.',
  isolation: 'The run is `invalid (safety)`, unless the isolation level allows this anomaly.',
  warning: 'A warning: the run stays valid, unless `--fail-on` has `warning`.',
  note: 'A note. It does not change the verdict.',
  unknown: 'Without a violation the run is `unknown`, because a part of it could not be judged.',
};

export interface FindingDescription {
  readonly what: string;
  /** Each of these replaces that of its group. */
  readonly effect?: keyof typeof effects;
  /** If it can be a warning, why that does not fail the run. */
  readonly whyWarning?: string;
  readonly next?: string;
  readonly page?: string;
}

/** Findings that come from one part of dsp, and mostly share their effect, advice and page. */
export interface FindingGroup extends Required<Omit<FindingDescription, 'what' | 'whyWarning'>> {
  /** Completes "finding of …". One type may have a meaning in several groups. */
  readonly source: string;
  readonly types: Readonly<Record<string, string | FindingDescription>>;
}

export type FullDescription = FindingDescription & Omit<FindingGroup, 'types'>;

export const descriptionsIn = (group: FindingGroup): [string, FullDescription][] =>
  Object.entries(group.types).map(([type, own]) => [
    type,
    { ...group, ...(typeof own === 'string' ? { what: own } : own) },
  ]);

/** What to do about most violations. */
export const inspectEvidence =
  '`dsp open` shows the operations that prove it, and `dsp shrink` looks for a smaller run that fails in the same way.';
