/** Truncates texts to the room that a drawing has for them. */
import { shortened } from '../../core/text/visible-text.ts';

/** The width of a letter in a drawing's small text, in pixels. */
export const letterWidth = 6.1;
/** Shorter prefixes of words are meaningless. */
export const lettersMin = 5;

/** As much of the text as there is room for, or an empty string if that would be meaningless. */
export function cut(text: string, room: number): string {
  const letters = Math.floor(room / letterWidth);
  if (text.length <= letters) return text;
  return letters > lettersMin ? shortened(text, letters) : '';
}
