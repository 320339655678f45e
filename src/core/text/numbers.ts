/** Formats numbers for sentences. */

/** With thousands separators: `1,033`. */
export const grouped = (count: number): string => count.toLocaleString('en');
