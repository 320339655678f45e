/**
 * Decides whether a project is a service or a cluster, or that its files do not say. Replicated
 * systems serve HTTP and have SQL drivers too, so no single sign decides: each adds its weight to
 * one side, and a side wins only by a clear lead.
 */

export const projectKinds = ['service', 'cluster'] as const;

export type ProjectKind = (typeof projectKinds)[number];

export interface Sign {
  readonly weight: number;
  /** A clause about the project, such as `it serves HTTP`. */
  readonly text: string;
  /** The file that shows it. */
  readonly from: string;
}

/** The signs of each kind, strongest first. */
export type Evidence = Readonly<Record<ProjectKind, readonly Sign[]>>;

const leadMin = 2;

/** Undefined if the evidence is weak or contradictory. */
export function kindShownBy({ service, cluster }: Evidence): ProjectKind | undefined {
  const lead = weightOf(service) - weightOf(cluster);
  if (Math.abs(lead) < leadMin) return undefined;
  return lead > 0 ? 'service' : 'cluster';
}

const weightOf = (signs: readonly Sign[]): number =>
  signs.reduce((sum, { weight }) => sum + weight, 0);

/** No sign, unless a file shows it. */
export const signFrom = (from: string | undefined, weight: number, text: string): Sign[] =>
  from === undefined ? [] : [{ weight, text, from }];
