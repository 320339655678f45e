/** What a link that breaks connections does to datagrams, in real and in simulated runs. */

const shareMax = 0.4;
const afterBytesAtMax = 1000;

/**
 * The chance of each datagram to be lost: from 40 % where connections break after 1 kB, to 10 % at
 * 16 kB. Counting bytes instead would hardly ever hit a heartbeat, and never two in a row.
 */
export const datagramLossShare = (afterBytes: number): number =>
  shareMax * Math.sqrt(Math.min(1, afterBytesAtMax / afterBytes));
