/** The separator between quoted log lines inside one sentence of a finding's story. */

/** The HTML report breaks the line here. Other outputs print the sentence on one line. */
export const lineBreak = ' ⏎ ';
