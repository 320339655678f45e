/** Formats numbers for sentences. */

/** `1,033` */
export const grouped = (count: number): string => count.toLocaleString('en');
