/** Where a fault struck and what it did there, from the value of its entry in the history. */
import { effectsIn, effectText } from '../core/fault-effect.ts';
import { fields } from '../core/fields.ts';
import type { FaultEffect } from './node-model.ts';
import { textOfFact, textOfLine } from './text-table.ts';

export const effectsOf = (value: unknown): FaultEffect[] =>
  Object.entries(effectsIn(value)).map(([node, effect]) => ({
    node: textOfLine(node, 40),
    text: textOfFact(effectText(effect) ?? fields(effect)['state'] ?? effect, 80),
  }));

/** `n1 n2 | n3` if the cut links divide all nodes into groups; otherwise the links. */
export function cutOf(value: unknown): string {
  const { order, evidence } = fields(value);
  const cut = new Set(strings(fields(evidence)['cut']));
  if (cut.size === 0) return '';
  const nodes = strings(order).slice(0, nodesMax).toSorted();
  const reached = (from: string) => nodes.filter((to) => !cut.has(`${from}→${to}`)).join(' ');
  const groups = [...Map.groupBy(nodes, reached)];
  const isSplit = groups.length > 1 && groups.every(([seen, own]) => seen === own.join(' '));
  const text = isSplit ? groups.map(([seen]) => seen).join(' | ') : `cut ${[...cut].join(' ')}`;
  return textOfLine(text, 120);
}

const nodesMax = 200;

const strings = (list: unknown): string[] =>
  Array.isArray(list) ? list.filter((each) => typeof each === 'string') : [];
