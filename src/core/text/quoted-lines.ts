/** Lines of a log within one sentence of a story, which every output prints on one line. */

/** The page breaks the line there. */
export const lineBreak = ' ⏎ ';
