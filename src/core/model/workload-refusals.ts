/**
 * The errors that dsp's workloads record as `fail` although the system works. Histories store them
 * and checkers decide by them, so they are codes and must not be reworded.
 */

export const workloadRefusals = {
  otherValue: 'other value',
  heldByAnother: 'held by another client',
  notHeld: 'not held',
  noToken: 'no token',
  newerTokenSeen: 'newer token seen',
  noTokenStore: 'no store that checks tokens',
  notReadYet: 'not read yet',
  noDeletions: 'no deletions',
} as const;
