/** A position in a drawing, in pixels. */
export interface PixelPoint {
  readonly x: number;
  readonly y: number;
}
