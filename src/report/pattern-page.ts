/**
 * Reads the opening of a pattern's page, which states its problem and idea. A report includes it,
 * because it is often opened on another machine, with neither the package nor a network.
 */
import { existsSync, readFileSync } from 'node:fs';
import { patternNamed } from '../../nodes/patterns/registry.ts';
import { installedPath } from '../core/host/origin.ts';
import type { PageBlock } from './pattern-model.ts';
import { patternPagePath } from './text/pattern-results.ts';

export function patternPageOf(name: string): PageBlock[] {
  // The name comes from a run's folder, which must not choose the file that is read.
  if (patternNamed(name) === undefined) return [];
  const path = installedPath(patternPagePath(name));
  // Container images are often built without the documents of their packages.
  if (!existsSync(path)) return [];
  const [opening = ''] = readFileSync(path, 'utf8').split(/^(?:## |\*\*Code\.\*\*)/m, 1);
  // Every second part lies between two fences.
  return opening
    .replace(/^# .*/, '')
    .split(/^```.*\n/m)
    .flatMap((text, i): PageBlock[] =>
      i % 2 === 1 ? [{ kind: 'preformatted', text: text.trimEnd() }] : proseBlocks(text),
    );
}

const proseBlocks = (markdown: string): PageBlock[] =>
  markdown
    // The targets of links are not in the report.
    .replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .split(/\n\n|\n(?=- |\d+\. )/)
    .map((text) => text.trim())
    .filter((text) => text !== '')
    .map(proseBlock);

function proseBlock(text: string): PageBlock {
  if (text.startsWith('|')) return { kind: 'preformatted', text };
  const line = text.replaceAll(/\s+/g, ' ');
  return line.startsWith('- ')
    ? { kind: 'item', text: line.slice(2) }
    : { kind: 'paragraph', text: line };
}
