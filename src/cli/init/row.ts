/** A row of the tables that `dsp init` prints. */

export type InitRow = readonly string[];
