/** Plain words for the technical names in a report. */
import type { ReportFault } from '../model.ts';

const cycle = 'transactions that fit no order';

const anomalies = new Map([
  ['G0', `${cycle}, because they overwrote each other`],
  ['G1a', 'a transaction read what a failed one wrote'],
  ['G1b', 'a transaction read a value that its writer replaced before committing'],
  ['G1c', `${cycle}, because each read or overwrote a write of the one before`],
  ['G-single', `${cycle}, because one missed a write that must have come before it`],
  ['G-nonadjacent', `${cycle}, because several missed another’s write, no two in a row`],
  ['G2', `${cycle}, because several missed another’s write, as in write skew`],
]);

/** Explains an anomaly such as `G-single-item-process`; undefined for other types of findings. */
export function anomalyMeaning(type: string): string | undefined {
  const meaning = anomalies.get(type.replace(/(-item)?(-process|-realtime)?$/, ''));
  if (meaning === undefined) return undefined;
  if (type.endsWith('-process')) return `${meaning}, given the order in which each client ran them`;
  return type.endsWith('-realtime') ? `${meaning}, given their order in real time` : meaning;
}

const faultWords = new Map([
  ['halves', 'a majority is cut from a minority'],
  ['leader-in-minority', 'a minority with the leader is cut from the majority'],
  ['leader-alone', 'the leader is cut from all other nodes'],
  ['one-link', 'only the link between the leader and one follower is cut'],
  ['majorities-ring', 'every node reaches a majority, but no two reach the same one'],
  ['bridge', 'two halves are connected only through one node'],
  ['one-way', 'a minority receives from the majority but cannot send to it'],
  ['deaf-leader', 'the leader sends but receives nothing'],
  ['role-alone', 'all nodes of a role are cut from all other roles'],
  ['node-from-role', 'one node is cut from one other role'],
  ['blackhole', 'traffic is dropped, and connections stay open'],
  ['disconnect', 'connections are closed, and new ones refused'],
  ['succession', 'one leader after another is cut off, soon after its election'],
  ['strobe', 'the clock jumps back and forth'],
  ['ineffective', 'the fault was installed, but hit no traffic, disk operation or running node'],
  ['indeterminate', 'the fault could not be confirmed'],
]);

/** Returns a `term: meaning` line for each term that occurs in these faults. */
export function faultLegend(faults: readonly ReportFault[]): string[] {
  const used = new Set(
    faults.flatMap(({ family, label, outcome }) => label.split(/, |:/).concat(family, outcome)),
  );
  return [...faultWords].filter(([word]) => used.has(word)).map((pair) => pair.join(': '));
}

const names = new Map([
  ['boundsWidthMax', 'widest range of values allowed for a read'],
  ['termsMs', 'time that each leader is given (ms)'],
  ['withFollower', 'cut off with a follower'],
]);

/** The name of a figure or of a fault's field as words: `latencyMsMax` is `latency ms max`. */
export const plainName = (name: string): string =>
  names.get(name) ?? name.replaceAll(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
