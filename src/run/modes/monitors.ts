/**
 * The checkers that watch every run from its first second to its last. No mode can leave one out.
 *
 * Each mode also judges progress, with the evidence that its load gives: `availability` has the
 * responses of clients, `commands` the exit statuses, and `explore` the trials.
 */
export const monitors: readonly string[] = [
  'unexpected-exits',
  'log-patterns',
  'assertions',
  'loops',
];
