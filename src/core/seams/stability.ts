/** The timing of faults, which plans record and nemeses follow. */

/** How long faults last, and how long the cluster is left alone between them; drawn uniformly. */
export interface Stability {
  readonly faultSeconds: readonly [min: number, max: number];
  readonly calmSeconds: readonly [min: number, max: number];
}
