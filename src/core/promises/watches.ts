/** `watches`: a watch delivers every change, once and in order. */
import { hasAnyCheck } from './checks.ts';
import type { PromiseDefinition } from './definition.ts';

const checkers = ['revisions', 'watch', 'watch-delivery'];

export const watches: PromiseDefinition<true> = {
  what: 'A watch delivers every change once and in order',
  values: '`true`',
  assumed: 'judged only by `--workload revisions` or `watch`',
  needs: 'the workload `revisions` or `watch`',

  expected: 'true, or left out',
  accepts: (value) => value === true,
  samples: [true],

  checkers,
  isJudgedBy: (workload) => hasAnyCheck(workload, ...checkers),
  isTestedBy: ({ kind }) => kind !== 'calm',

  isBrokenBy: ({ checker }) => checkers.includes(checker),
  isDoubtedBy: ({ checker }) => checkers.includes(checker),
};
