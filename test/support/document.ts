/**
 * The files that a page of the documentation shows: blocks of code that begin with the file's name.
 */
import { readFileSync } from 'node:fs';

/**
 * Returns a function from a file's name to its text; it throws for a file that is not on the page.
 */
export function filesIn(page: string): (name: string) => string {
  const text = readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8');
  const blocks = [...text.matchAll(/```\w+\n(?:\/\/|#) (\S+)\n([\s\S]*?)```/g)];
  return (name) => {
    const block = blocks.find(([, file]) => file === name);
    if (block === undefined) throw new Error(`${name} is not in ${page}`);
    return block[2]!;
  };
}
