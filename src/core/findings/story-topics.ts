/**
 * Says what a sentence of a story is about. A `story` is a list of strings, in verdict files and
 * for custom checkers, so this is the one place that knows how dsp's own sentences begin.
 */

const openings = [
  ['faults', /^Faults /],
  ['no-fault', /^(No fault |It happened before the first)/],
  ['last-fault', /^The last fault of /],
  ['simulator', /^(The simulator had|Meanwhile the simulator)/],
] as const;

export type StoryTopic = (typeof openings)[number][0];

export const isAbout = (sentence: string, ...topics: readonly StoryTopic[]): boolean =>
  openings.some(([topic, opening]) => topics.includes(topic) && opening.test(sentence));

/** The node of a sentence that says only which node served the client. */
export const servingNodeIn = (sentence: string): string | undefined =>
  /^Client \d+ asked (\S+)\.$/.exec(sentence)?.[1];

/** The simulator's own faults may also follow those of the nemeses, in the same entry. */
export const simulatorPartOf = (sentence: string): string | undefined =>
  /(Meanwhile the|Throughout, the|The) simulator (had )?(reset|delayed).*/.exec(sentence)?.[0];
