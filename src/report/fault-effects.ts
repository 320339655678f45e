/** Where a fault struck and what it did there, from the value of its entry in the history. */
import { evidenceOf } from '../core/faults/evidence.ts';
import { groupsAmong, namesIn, sidesOf, sidesText } from '../core/faults/fault-aim.ts';
import { effectsIn, effectText } from '../core/faults/fault-effect.ts';
import { fields } from '../core/data/fields.ts';
import type { FaultEffect } from './node-model.ts';
import { textOfFact, textOfLine } from './text-table.ts';

export const effectsOf = (value: unknown): FaultEffect[] =>
  Object.entries(effectsIn(value)).map(([node, effect]) => ({
    node: textOfLine(node, 40),
    text: textOfFact(effectText(effect) ?? fields(effect)['state'] ?? effect, 160),
  }));

/** `n1 n2 | n3` if the cut links divide all nodes into groups; otherwise the links. */
export function cutOf(value: unknown): string {
  const cut = [...new Set(evidenceOf(value).cut)];
  if (cut.length === 0) return '';
  const sides = sidesOf(value) ?? groupsAmong(namesIn(fields(value)['order']), cut);
  return textOfLine(sides ? sidesText(sides) : `cut ${cut.join(' ')}`, 120);
}

/** Those of `nodes` that a fault struck: by itself, or at one end of a link. */
export function struckAmong(nodes: readonly string[], value: unknown): string[] {
  const { evidence } = fields(value);
  const { after, versions, cut = [], links = [], sides } = evidenceOf(value);
  const ends = [...cut, ...links].flatMap((link) => link.split('→'));
  const leaders = Array.isArray(evidence) ? evidence.map((term) => fields(term)['leader']) : [];
  const struck = sides?.[0] ?? [...Object.keys(after ?? versions ?? {}), ...ends, ...leaders];
  return nodes.filter((node) => struck.includes(node));
}
