/** The faults of links that apply to datagrams. */
import type { ClusterSpec, LinkFaultKind } from '../../../core/seams/runtime.ts';

export const degradations: readonly LinkFaultKind[] = ['delay', 'limit', 'break'];

export const datagramFaults: readonly LinkFaultKind[] = [
  'blackhole',
  'disconnect',
  ...degradations,
];

export const needsAny = ({ needs }: ClusterSpec, kinds: readonly LinkFaultKind[]): boolean =>
  kinds.some((kind) => needs.includes(`links.${kind}`));
