/** The promises that a system can declare. */
import { isSurvivable } from '../core/model/promises.ts';
import type { PromiseSentences } from '../core/promises/definition.ts';
import { definitionsByField } from '../core/promises/registry.ts';
import { survivedFaults, survivesSentences } from '../core/promises/survives.ts';
import { topicOf } from './explanation.ts';

export const promiseDescriptions: Readonly<Record<string, PromiseSentences>> = {
  ...definitionsByField,
  survives: survivesSentences,
  ...survivedFaults,
};

export const promises = topicOf(
  'promises',
  Object.entries(promiseDescriptions).map(([name, { what, values, assumed, needs }]) => ({
    name,
    kind: 'promise',
    what,
    facts: [
      [isSurvivable(name) ? 'declare' : 'values', values],
      ['by default', assumed],
      ['broken', 'A finding contradicts it. Fix that, or declare less in `promises`.'],
      [
        'not tested',
        `It needs ${needs}. A whole sweep is \`unknown\` if you have declared it and no step tested it.`,
      ],
    ],
    page: 'docs/guides/your-own-system.md#promises',
  })),
);
