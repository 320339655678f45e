/**
 * What `dsp explain` says about one meaning of a name. Its strings are inline Markdown, as are the
 * descriptions that it is made from, because `npm run docs` writes those into the reference. A link
 * names its page from the root of the package.
 */

export interface Explanation {
  readonly name: string;
  /** What the name stands for, such as `step` or `finding`. */
  readonly kind: string;
  readonly what: string;
  /** Further facts, each with a short label. */
  readonly facts: readonly Fact[];
  /** The page of the manual that has more, such as `docs/reference/verdicts.md#warnings`. */
  readonly page: string;
}

export type Fact = readonly [label: string, text: string];

/** The names of one kind. */
export interface Topic {
  /** Its heading in the list, by which `dsp explain` also lists it alone. */
  readonly title: string;
  readonly names: readonly string[];
  /** Empty if the name is not of this kind. It may accept more than `names`, which are examples. */
  explain(name: string): readonly Explanation[];
}

export const topicOf = (title: string, explanations: readonly Explanation[]): Topic => ({
  title,
  names: [...new Set(explanations.map(({ name }) => name))],
  explain: (wanted) => explanations.filter(({ name }) => name === wanted),
});

/** No fact if there is no text. */
export const optionalFact = (label: string, text: string | undefined): Fact[] =>
  text ? [[label, text]] : [];

/** Backticks stay, because they mark commands in a terminal too. */
export const withoutLinks = (markdown: string): string =>
  markdown.replaceAll(/\[([^\]]+)\]\(docs\/[^)]+\)/g, '$1');
