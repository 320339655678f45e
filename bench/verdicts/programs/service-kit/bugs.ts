/** `BUG` lists the planted bugs that are active, with commas. */
export const hasBug = (name: string): boolean =>
  (process.env['BUG'] ?? '').split(',').includes(name);
