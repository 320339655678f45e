/** Registry entry of the pattern Versioned Value. */
import type { Pattern } from '../../../src/core/seams/pattern.ts';
import { versionedValueBugs } from './bugs.ts';

export const versionedValuePattern = {
  description: 'a write adds a version instead of replacing one, so that past states can be read',
  system: 'partitioned-store',
  workload: 'snapshot',
  nemeses: ['partition', 'kill'],
  options: { 'history-ms': '1000' },
  bugs: versionedValueBugs,
  events: {},
  invariants: [],
  judgedBy: { checkers: ['snapshots', 'revisions'] },
} satisfies Pattern;
