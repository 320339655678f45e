/** The strings in which histories store the damage to a file, and the tests that recognise them. */

const bitPrefix = 'bit ';
const truncationInfix = ' cut to ';

/** `bit 1234 of log` */
export const printFlippedBit = (bit: number, path: string): string =>
  `${bitPrefix}${bit} of ${path}`;

export const namesFlippedBit = (effect: string): boolean => effect.startsWith(bitPrefix);

/** `log cut to 154 bytes` */
export const printTruncation = (path: string, length: number): string =>
  `${path}${truncationInfix}${length} bytes`;

export const namesTruncation = (effect: string): boolean => effect.includes(truncationInfix);
