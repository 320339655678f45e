/** How a frame appears in the record of messages. */

export interface FrameDescription {
  readonly kind: string;
  readonly text: string;
}
