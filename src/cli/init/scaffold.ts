/** The lines and comments that generated configurations share. */
import type { Sourced } from './detected-facts.ts';
import { quotedSource } from './typescript.ts';

/** `lines` precede the settings, and are complete with their commas. */
export const exportLines = (
  name: string,
  settings: readonly string[],
  lines: readonly string[] = [],
): string =>
  [
    'export default defineConfig({',
    `  systems: { ${quotedSource(name)}: server },`,
    `  system: ${quotedSource(name)},`,
    ...lines.map((line) => `  ${line}`),
    ...settings.map((setting) => `  ${setting},`),
    '});',
  ].join('\n');

export const fillIn = (instruction: string): string => `// FILL IN: ${instruction}.`;

export const sourceComment = ({ from }: Sourced<unknown>): string =>
  `// From ${from.replaceAll(/\s+/g, ' ')}`;
