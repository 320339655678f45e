/**
 * For `dsp init`: generates the two kinds of checks of a new configuration. `once` lists the `id`s
 * of the actions that took effect, to find lost and repeated ones, and `invariants` are conditions
 * on the final state.
 *
 * Both are left empty, with examples in comments: only the user knows what must hold, and a guessed
 * check could pass falsely.
 */
import type { DatabaseConnection } from './database.ts';
import type { GeneratedAction } from './openapi/action.ts';
import type { Api } from './openapi/api.ts';
import { identifierWords } from './openapi/selection.ts';
import { idFrom, preparedIdBase } from './openapi/variables.ts';
import { fillIn } from './scaffold.ts';
import { accessor } from './typescript.ts';

export function checkLines(
  api: Api | undefined,
  databases: readonly DatabaseConnection[],
): string[] {
  // A plain query needs exactly one SQL database.
  const hasSql = databases.filter(({ kind }) => kind !== 'redis').length === 1;
  const forms = hasSql ? queries : functions;
  const once = api && api.actions.length > 0 ? onceExample(api, hasSql) : forms.once;
  return [
    `  ${fillIn('`once` or `invariants`, for `dsp test`. `dsp explore` needs neither')}`,
    '  // For an action: a query or a function that returns the `id`s that took effect, with repeats.',
    '  once: {',
    ...once.map((line) => `    // ${line}`),
    '  },',
    '  // After the faults have healed: a query that must return no rows, or a function that asserts.',
    '  invariants: {',
    ...forms.invariant.map((line) => `    // ${line}`),
    '  },',
  ];
}

const queries = {
  once: ["create: 'SELECT reference FROM orders',"],
  invariant: ["'no balance is negative': 'SELECT id, balance FROM wallets WHERE balance < 0',"],
};

const functions = {
  once: [
    'create: async ({ http }) =>',
    "  (await http.get('/orders')).map((each: any) => each.reference),",
  ],
  invariant: [
    "'no balance is negative': async ({ http }) =>",
    "  assert((await http.get('/wallets/1')).balance >= 0), // From node:assert/strict.",
  ],
};

/**
 * Writes the example for `once`. It prefers a POST action, then one with a field that carries its
 * `id`, then one whose effects another action lists, then one with an idempotency key.
 */
function onceExample({ actions, prepared }: Api, hasSql: boolean): string[] {
  const listingAction = ({ operation: { path } }: GeneratedAction) =>
    actions.find(
      ({ operation, variables }) =>
        operation.method === 'get' && operation.path === path && !variables.includes('prepared'),
    );
  // Each criterion is one bit of the rank, the first the most significant.
  const rankOf = (each: GeneratedAction): number =>
    [each.operation.method === 'post', each.marked, listingAction(each), each.isIdempotent].reduce(
      (rank: number, criterion) => rank * 2 + (criterion ? 1 : 0),
      0,
    );
  const action = actions.toSorted((a, b) => rankOf(b) - rankOf(a))[0]!;
  if (action.marked === undefined)
    return [
      `${action.name}: async () => [], // Send \`id\` in its request, and read them all here.`,
    ];
  const { name, code } = action.marked;
  // If `prepare` sends the same request, its objects must be left out. Their ids start at
  // `preparedIdBase`, above those of the actions.
  const isPrepared = [...prepared.values()].some(({ operation }) => operation === action.operation);
  // A plain query is enough if the field holds the `id` unchanged. Table and column are guesses.
  if (hasSql && /^(id|String\(id\))$/.test(code.text)) {
    const column = identifierWords(name).join('_');
    const table =
      identifierWords(action.operation.path.replaceAll(/\{[^{}]*\}/g, '')).at(-1) ?? 'orders';
    const notPrepared =
      code.form === 'number'
        ? `${column} < ${preparedIdBase}`
        : `length(${column}) < ${String(preparedIdBase).length}`;
    return [
      `${action.name}: 'SELECT ${column} FROM ${table}${isPrepared ? ` WHERE ${notPrepared}` : ''}',`,
    ];
  }
  // Otherwise list the objects over HTTP, for each of the five keys if the listing depends on one.
  const list = listingAction(action);
  const get = `http.get(${list?.target ?? "'/path/that/lists/them'"})`;
  const all = list?.variables.includes('key')
    ? `(await Promise.all([1, 2, 3, 4, 5].map((key) => ${get}))).flat()`
    : `(await ${get})`;
  const filter = isPrepared ? `.filter((id: number) => id < ${preparedIdBase})` : '';
  return [
    `${action.name}: async ({ http }) =>`,
    `  ${all}`,
    `    .map((each: any) => ${idFrom(code, accessor('each', [name]))})${filter},`,
  ];
}
