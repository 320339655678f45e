/** Writes the settings of a known product that a search draws, each with its source. */
import type { Product, SourcedSetting } from '../../../core/products/product.ts';
import { setting } from '../../../core/products/settings.ts';
import { quotedSource } from '../typescript.ts';
import type { Draft, NodesDraft } from './nodes-draft.ts';
import { tagsOf, variantOf } from './products.ts';

const purpose = '// Settings that dsp sweep --budget-seconds draws, to make rare code common.';

export function variedDraft(nodes: NodesDraft): Draft {
  const { product, settings = '', images = [] } = nodes;
  const { title, varied = [] } = product ? variantOf(product, images, settings) : { title: '' };
  const free = varied.filter((each) => worksOn(nodes, product!, each));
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

function worksOn(
  { settings = '', images = [], serverPrograms = [], usesDocker }: NodesDraft,
  product: Product,
  { name, pass, tags, unless }: SourcedSetting,
): boolean {
  // A server may refuse a setting that it gets twice.
  if (setting(name, String.raw`\w+`).test(settings) || unless?.test(settings)) return false;
  const takeFlags = serverPrograms.every((program) => product.takesFlags?.test(program));
  if (pass.startsWith('-') && !takeFlags) return false;
  // Outside containers, an installed server of any version stands in for the image.
  const known = usesDocker ? tagsOf(product, images) : [];
  return (
    tags === undefined || (known.length > 0 ? known : ['latest']).every((tag) => tags.test(tag))
  );
}
