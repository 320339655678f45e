/** The `unique-ids` checker: no id is generated twice. Each key, if any, is a separate sequence. */
import type { Claim, ClaimJudgement } from './claims/definition.ts';
import { addTo } from './claims/groups.ts';
import type { Operation } from '../src/core/history/operation.ts';
import type { Finding } from '../src/core/findings/verdict.ts';
import { violation } from './claims/findings.ts';
import { counted, share } from './claims/shown.ts';
import { unexpectedValueError } from './claims/values.ts';
import { atom, type Atom, describeAtom } from './linearizability/models/values.ts';

export const uniqueIds: Claim = {
  name: 'unique-ids',
  description: 'no id is generated twice',
  reads: ['generate'],
  objects: 'by-key',
  judge,
  held: ({ ids = 0 }) => `${counted(ids, 'id')}, all different`,
  violated: {
    'duplicate-id': (count, { ids = 0 }) =>
      `${share(count, ids, 'id')} were generated more than once`,
  },
};

/** Ids whose responses were lost are unknown, so they cannot count as duplicates. */
function judge(operations: readonly Operation[]): ClaimJudgement {
  const owners = new Map<Atom, Operation[]>();
  for (const operation of operations) {
    if (operation.outcome !== 'ok') continue;
    if (operation.output === null || operation.output === undefined)
      throw unexpectedValueError(operation, operation.output, 'an id', operation.completeIndex);
    addTo(owners, atom(operation.output), operation);
  }
  const findings = [...owners].filter(([, sources]) => sources.length > 1).map(toFinding);
  const figures = { ids: owners.size, idsDuplicated: findings.length };
  if (owners.size > 1 || findings.length > 0) return { findings, figures };
  const vacuous = owners.size === 0 ? 'no id was generated' : 'only one id was generated';
  return { findings, figures, vacuous };
}

const toFinding = ([id, operations]: [Atom, Operation[]]): Finding =>
  violation(
    'duplicate-id',
    `id ${describeAtom(id)} was generated ${operations.length} times`,
    operations,
  );
