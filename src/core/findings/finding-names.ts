/** Maps finding types in the files of earlier versions to their current names. */
const formerNames = new Map([
  ['circular-causes', 'causal-cycle'],
  ['later-transaction-has-earlier-time', 'timestamp-inversion'],
  ['not-the-state-of-its-time', 'wrong-snapshot'],
  ['other-accounts', 'wrong-accounts'],
  ['replaced-value-is-back', 'stale-snapshot'],
  ['row-twice', 'duplicate-row'],
  ['time-before-its-cause', 'timestamp-before-cause'],
]);

export const currentFindingName = (type: string): string => formerNames.get(type) ?? type;
