/** How a frame (one message or write on a simulated connection) appears in a report. */

export interface FrameDescription {
  /** The label: the kind of a JSON message, the first line of an HTTP message, or `bytes`. */
  readonly kind: string;
  /** A short summary of the content. */
  readonly text: string;
}
