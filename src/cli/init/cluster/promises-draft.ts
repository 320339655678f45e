/** Writes what a known product promises, with the page that says so. */
import type { PromiseName } from '../../../core/model/promises.ts';
import { stockClients } from '../../../core/model/stock-clients.ts';
import { documentedPromises } from '../../../core/products/documented-promises.ts';
import type { SourcedPromise } from '../../../core/products/product.ts';
import {
  isDisclaimed,
  promisesIn,
  promiseText,
  type StatedPromise,
} from '../../../core/promises/registry.ts';
import type { ClientKind } from './clients/choice.ts';
import type { Draft, NodesDraft } from './nodes-draft.ts';
import { tagsOf, variantOf } from './products.ts';

export function promisesDraft(nodes: NodesDraft, client: ClientKind): Draft {
  const { product, settings = '', serverSettings = [], stockClient, images = [] } = nodes;
  if (product === undefined) return { lines: [], imports: [], rows: [] };
  const variant = variantOf(product, images, settings);
  const documented = documentedPromises(variant, {
    all: settings,
    ofEachServer: serverSettings,
    tags: tagsOf(product, images),
  });
  if (documented.length === 0) return undocumentedDraft(variant.title);
  // The user has yet to write any other client, and etcd's watches only without a login.
  const hasCallsFor = (name: PromiseName): boolean =>
    client in stockClients && !(name === 'watches' && stockClient?.settings.has('password'));
  const lines = documented.flatMap((entry, index) => {
    const { source, remark } = entry;
    const stated = statedIn(entry);
    const { name, definition } = stated;
    const line = `${promiseText(stated)},`;
    const isTestable = definition.checkers === undefined || name === 'reads' || hasCallsFor(name);
    return [
      ...(source === documented[index - 1]?.source ? [] : [`// ${source}`]),
      ...(remark === undefined ? [] : [`// ${remark}`]),
      isTestable ? line : `// Once the client has calls for it: ${line}`,
    ];
  });
  const untested = documented
    .filter((entry) => !entry.isTested && !isDisclaimed(statedIn(entry)))
    .map(nameOf)
    .join(', ');
  const caveat = `dsp's own tests never held ${variant.title} to these`;
  if (untested !== '')
    lines.unshift(`// ${caveat}: ${untested}.`, '// If one breaks, read its page first.');
  return {
    lines: ['promises: {', ...lines.map((line) => `  ${line}`), '},'],
    imports: [],
    rows: [
      [
        'promises',
        documented.map(nameOf).join(', '),
        `the documents of ${variant.title}; check them against your settings`,
      ],
      ...(untested === '' ? [] : [['untested', untested, caveat]]),
    ],
  };
}

const statedIn = ({ promise }: SourcedPromise): StatedPromise => promisesIn(promise)[0]!;

const nameOf = (entry: SourcedPromise): PromiseName => statedIn(entry).name;

function undocumentedDraft(title: string): Draft {
  const problem = `dsp does not know what ${title} promises`;
  return {
    lines: [
      `// ${problem}. Without \`promises\`, a run assumes the strongest.`,
      "// promises: { durability: 'power-loss', reads: 'linearizable' },",
    ],
    imports: [],
    rows: [['warning', problem, 'declare its `promises`, or a run assumes the strongest']],
  };
}
