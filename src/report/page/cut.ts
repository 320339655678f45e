/** Truncates labels to the width that is available in a drawing. */
import { shortened } from '../../core/text/visible-text.ts';

/** The width of a letter in a drawing's small text, in pixels. */
export const letterWidth = 6.1;
/** A label that would be cut to this many letters or fewer is dropped as unreadable. */
export const lettersMin = 5;

/** Truncates `text` to `room` pixels. Returns an empty string if too little of it would remain. */
export function truncateLabel(text: string, room: number): string {
  const letters = Math.floor(room / letterWidth);
  if (text.length <= letters) return text;
  return letters > lettersMin ? shortened(text, letters) : '';
}
