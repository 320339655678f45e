/** Reads the value of a fault's history entry: which nodes it affected, and what it did to them. */
import { evidenceOf } from '../core/faults/evidence.ts';
import { groupsAmong, namesIn, sidesOf, sidesText } from '../core/faults/fault-aim.ts';
import { effectsIn, effectText } from '../core/faults/fault-effect.ts';
import { fields } from '../core/data/fields.ts';
import { hostsInName } from '../core/model/ids.ts';
import type { FaultEffect } from './node-model.ts';
import { textOfFact, textOfLine } from './text-table.ts';

/**
 * Describes what a fault did to each node: its effect, else the node's new state, else the raw
 * value.
 */
export const faultEffectsOf = (value: unknown): FaultEffect[] =>
  Object.entries(effectsIn(value)).map(([node, effect]) => ({
    node: textOfLine(node, 40),
    text: textOfFact(effectText(effect) ?? fields(effect)['state'] ?? effect, 160),
  }));

/**
 * Describes a partition: `n1 n2 | n3` if it divides the nodes into groups, or else the cut links.
 */
export function cutOf(value: unknown): string {
  const cut = [...new Set(evidenceOf(value).cut)];
  if (cut.length === 0) return '';
  // Use the recorded sides, or else try to derive groups from the cut links.
  const sides = sidesOf(value) ?? groupsAmong(namesIn(fields(value)['order']), cut);
  return textOfLine(sides ? sidesText(sides) : `cut ${cut.join(' ')}`, 120);
}

/** The `nodes` that a fault affected, directly or as one end of a link. */
export function affectedNodes(nodes: readonly string[], value: unknown): string[] {
  const { evidence } = fields(value);
  const { after, versions, cut = [], links = [], sides } = evidenceOf(value);
  // A link is written `n1→n2`.
  const ends = [...cut, ...links].flatMap((link) => hostsInName(link));
  // A fault that cuts off one leader after another has a list as evidence, with an item for each.
  const leaders = Array.isArray(evidence) ? evidence.map((term) => fields(term)['leader']) : [];
  // If the fault records sides, only the first counts. Otherwise take every node that it names.
  const affected = sides?.[0] ?? [...Object.keys(after ?? versions ?? {}), ...ends, ...leaders];
  return nodes.filter((node) => affected.includes(node));
}
