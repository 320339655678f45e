/** A toxic of a proxy, as represented in the HTTP API. */
import type { Attributes, ToxicKind } from '../toxics/toxic.ts';

/** `upstream` is from the client to the upstream server, `downstream` is the reverse. */
export type Direction = 'upstream' | 'downstream';
export const directions = ['upstream', 'downstream'] as const;

export interface Toxic {
  readonly name: string;
  readonly type: string;
  readonly kind: ToxicKind;
  /** The direction as given, in its original case. */
  readonly stream: string;
  readonly direction: Direction;
  /** The share of connections that it affects; 1 and above means all. */
  toxicity: number;
  attributes: Attributes;
}
