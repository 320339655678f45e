/** A fault at a point, as data: what happens there, and what leads the nodes to it. */
import type { CrashKind, CrashPoint } from '../../../core/faults/crash-point.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { BasicFault } from '../../../run/sweeps/skipped-faults.ts';

export const occasions = ['start', 'stop', 'election'] as const;
export type Occasion = (typeof occasions)[number];

export const nemesesOfWays = {
  crash: 'crash-point',
  fail: 'failed-call',
  hold: 'hung-call',
} as const;
export const pointNemeses: readonly string[] = Object.values(nemesesOfWays);

/** A step in which the nodes may change their files in ways that the calm step does not show. */
export type PointSource = { readonly id: string } & (
  | { readonly fault: 'catch-up'; readonly role: RoleNodes }
  | { readonly fault: 'action'; readonly role?: undefined }
);

/** The load leads to its point, unless it has a `source` or an `occasion`. */
export interface PointFault {
  readonly fault: 'crash-point';
  readonly way: keyof typeof nemesesOfWays;
  readonly point: CrashPoint;
  /** The step that leads to the point. With a `start`, the crash from which the nodes recover. */
  readonly source?: PointSource | PointFault | undefined;
  readonly occasion?: Occasion | undefined;
  /** The only crash state to try. */
  readonly state?: string | undefined;
  /** Present if the sweep has chosen the step. One that the user has named tries every state. */
  readonly statesMax?: number;
  /** How much longer than usual the load may need to get there. */
  readonly waitSeconds?: number | undefined;
}

/** What leads the nodes to a point. */
export type PointLead = Pick<PointFault, 'source' | 'occasion' | 'waitSeconds'>;

export const pointFault = (fault: Omit<PointFault, 'fault'>): PointFault => ({
  ...fault,
  fault: 'crash-point',
});

/** The plain crash that one of this kind at the point amounts to. */
export function crashAtPointOf({ source }: PointFault, family: CrashKind): BasicFault {
  if (source?.fault === 'crash-point') return crashAtPointOf(source, family);
  const lagging = source?.role;
  return { family, target: lagging ? 'follower' : 'all', role: lagging };
}
