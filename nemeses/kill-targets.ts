/** Narrows `kill.target` for `kill.disk=empty`, which hits one node at a time. */
import { usageError } from '../src/core/errors.ts';
import type { NemesisContext } from '../src/core/seams/nemesis.ts';
import { isReplicated } from './roles.ts';
import { faultRoles, type ClusterLayout, requireScope } from './scopes.ts';
import { targetNames } from './targets.ts';

const singleNodeTargets = ['one', 'leader'];

export function targetsToEmpty(context: NemesisContext): string {
  const words = context.options['kill.target']?.split(',') ?? singleNodeTargets;
  return words.flatMap((word) => expandToSingleNodes(word, context)).join();
}

/**
 * Expands one item of `kill.target` into targets that select a single node.
 * The item is a node, a role, a keyword such as `leader`, or `ROLE:KEYWORD`.
 *
 * A role without replicas loses its data for good, so it is emptied only if the user names it, as
 * one may for a cache. `layout.topology` is absent in a system without roles.
 */
function expandToSingleNodes(word: string, layout: ClusterLayout): readonly string[] {
  if (word.includes(':')) {
    requireSingleNode(word.split(':')[1]!, word);
    return [word];
  }
  if (targetNames.some((keyword) => keyword === word)) return expandKeyword(word, layout);
  const { role, isNode } = requireScope('kill.target', word, layout, singleNodeTargets);
  if (isNode) return [word];
  return (isReplicated(role!) ? singleNodeTargets : ['one']).map((each) => `${word}:${each}`);
}

/** A keyword without a role applies to each replicated role. */
function expandKeyword(keyword: string, layout: ClusterLayout): readonly string[] {
  const replicated = faultRoles(layout).filter(isReplicated);
  const lacksReplicas = layout.topology ? replicated.length === 0 : layout.nodes.length === 1;
  if (lacksReplicas)
    throw usageError(
      'option kill.disk: an emptied node needs replicas to recover from',
      layout.topology ? 'name a role that may lose its data in kill.target' : '--nodes 3',
    );
  requireSingleNode(keyword, keyword);
  return layout.topology ? replicated.map((role) => `${role.name}:${keyword}`) : [keyword];
}

/** `word` is the item of `kill.target` that has the keyword. */
function requireSingleNode(keyword: string, word: string): void {
  if (singleNodeTargets.includes(keyword)) return;
  throw usageError(
    `option kill.target: kill.disk=empty targets one node at a time, not ${word}`,
    '--option kill.target=one,leader',
  );
}
