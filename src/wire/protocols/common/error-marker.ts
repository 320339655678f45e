/**
 * The text by which a user recognises an injected error in a server's log. It is sent as the name
 * of a cursor or command that does not exist, or as a comment.
 */
export const errorMarker = 'error injected by dsp';
