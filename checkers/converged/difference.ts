/** Describes how long lists differ. Showing them truncated would hide the difference. */
import { truncatedJson, shownList } from '../claims/shown.ts';
import type { LastResult } from './last-results.ts';

type NodeValue = Pick<LastResult, 'node' | 'value'>;

/**
 * Returns, for example, `n1 and n5 lack 119`. Returns undefined unless all results are lists and
 * one of them is too long to show.
 */
export function differenceOf(results: readonly NodeValue[]): string | undefined {
  const values = results.map(({ value }) => value);
  if (!values.every(Array.isArray) || !values.some((list) => truncatedJson(list).endsWith('…')))
    return undefined;
  const lists = values.map((list) => list.map((element) => JSON.stringify(element)));
  // First look for elements that some lists lack. The text is empty for a list that has them all.
  const all = new Set(lists.flat());
  const lacking = lists.map((list) =>
    shownList([...all.difference(new Set(list))].map((text): unknown => JSON.parse(text))),
  );
  if (lacking.some((text) => text !== '')) return byNodes(results, lacking, ['lacks', 'lack']);
  // All lists have the same elements, so find the first position at which they differ.
  const longest = lists.reduce((a, b) => (b.length > a.length ? b : a));
  const firstDifference = longest.findIndex((text, i) => lists.some((list) => list[i] !== text));
  if (firstDifference < 0) return undefined;
  const elements = values.map((list) => truncatedJson(list[firstDifference]));
  return `the lists differ from element ${firstDifference + 1}: ${byNodes(results, elements, ['has', 'have'])}`;
}

/** Groups the nodes by their descriptions, such as `n1 and n5 lack 119`, and omits empty ones. */
const byNodes = (
  results: readonly NodeValue[],
  descriptions: readonly string[],
  [one, many]: readonly [string, string],
): string =>
  [...Map.groupBy(results, (_, i) => descriptions[i]!)]
    .filter(([text]) => text !== '')
    .map(([text, group]) => {
      const nodes = group.map(({ node }) => node).join(' and ');
      return `${nodes} ${group.length === 1 ? one : many} ${text}`;
    })
    .join('; ');
