/** The result of sending one frame, in runtimes where dsp itself delivers the messages. */
import type { Frame } from '../../nodes/sdk/network.ts';
import type { HostId } from '../core/model/ids.ts';

export interface Delivery {
  readonly from: HostId | 'controller';
  readonly to: HostId | 'controller';
  readonly sentMs: number;
  /** Undefined if the frame was lost. */
  readonly arrivedMs: number | undefined;
  readonly frame: Frame;
}
