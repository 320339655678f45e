/** A row of the tables that `dsp init` prints. */

export type Row = readonly string[];
