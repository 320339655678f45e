/** Writes the settings of a known product that a search draws, each with its source. */
import { setting } from '../../../core/products/settings.ts';
import { quotedSource } from '../typescript.ts';
import type { Draft, NodesDraft } from './nodes-draft.ts';
import { variantOf } from './products.ts';

const purpose = '// Settings that dsp sweep --budget-seconds draws, to make rare code common.';

export function variedDraft({ product, settings = '', images = [] }: NodesDraft): Draft {
  const { title, varied = [] } = product ? variantOf(product, images, settings) : { title: '' };
  // A server may refuse a setting that it gets twice.
  const free = varied.filter(({ name }) => !setting(name, String.raw`\w+`).test(settings));
  if (free.length === 0) {
    const example = "// varied: { batch: { values: ['1', '10'], pass: '--batch-size {}' } },";
    return { lines: [purpose, example], imports: [], rows: [] };
  }
  const lines = free.flatMap(({ name, values, pass, source }, index) => [
    ...(source === free[index - 1]?.source ? [] : [`  // ${source}`]),
    `  ${quotedSource(name)}: { values: [${values.map(quotedSource).join(', ')}], pass: ${quotedSource(pass)} },`,
  ]);
  return {
    lines: [purpose, 'varied: {', ...lines, '},'],
    imports: [],
    rows: [['varied', free.map(({ name }) => name).join(', '), `the documents of ${title}`]],
  };
}
