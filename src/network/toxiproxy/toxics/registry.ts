/** Every toxic, by its name in the HTTP API. */
import { bandwidth } from './bandwidth.ts';
import { latency } from './latency.ts';
import { limitData } from './limit-data.ts';
import { noop } from './noop.ts';
import { packetLoss } from './packet-loss.ts';
import { resetPeer } from './reset-peer.ts';
import { slicer } from './slicer.ts';
import { slowClose } from './slow-close.ts';
import { timeout } from './timeout.ts';
import type { ToxicKind } from './toxic.ts';

export const toxicKinds = {
  bandwidth,
  latency,
  limit_data: limitData,
  noop,
  packet_loss: packetLoss,
  reset_peer: resetPeer,
  slicer,
  slow_close: slowClose,
  timeout,
} satisfies Record<string, ToxicKind>;

export const toxicKindOf = (type: string): ToxicKind | undefined =>
  Object.hasOwn(toxicKinds, type) ? toxicKinds[type as keyof typeof toxicKinds] : undefined;
