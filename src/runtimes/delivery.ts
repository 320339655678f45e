/** The result of sending one frame, where dsp passes the messages itself. */
import type { Frame } from '../../nodes/sdk/network.ts';
import type { HostId } from '../core/model/ids.ts';

export interface Delivery {
  readonly from: HostId | 'controller';
  readonly to: HostId | 'controller';
  readonly sentMs: number;
  /** Undefined if it was lost. */
  readonly arrivedMs: number | undefined;
  readonly frame: Frame;
}
