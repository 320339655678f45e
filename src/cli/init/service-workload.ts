/**
 * The workload of a new configuration for a service, and its settings. `once` and `invariants` are
 * empty, with examples in comments: only the user knows what must hold, and a guess could pass.
 */
import type { Action } from './openapi/action.ts';
import type { Api } from './openapi/api.ts';
import { placeholder } from './openapi/security.ts';
import { idFrom, uuidLine } from './openapi/variables.ts';
import { exportLines, fillIn } from './scaffold.ts';
import { serviceSettings } from './service-settings.ts';
import type { Survey } from './survey.ts';
import { commentText, fieldName, printed, quoted } from './typescript.ts';

/** What follows the system, which is called `server`. `settings` are added to the usual ones. */
export function serviceLines({ name, api }: Survey, settings: readonly string[]): string {
  const actions = api?.actions ?? [];
  const idempotent = actions.filter((each) => each.isIdempotent).map((each) => each.name);
  const nemesis = [
    ...serviceSettings.nemesis,
    ...(idempotent.length > 0 ? ['duplicate-request'] : []),
  ];
  const usual = Object.entries({ ...serviceSettings, nemesis }).map(
    ([field, value]) => `${field}: ${printed(value, '  ', 90)}`,
  );
  const lines = [
    ...(actions.some((each) => each.usesUuid) ? [uuidLine, ''] : []),
    'const actions = defineWorkload({',
    '  system: server,',
    ...(api && actions.length > 0 ? apiLines(api) : templateLines),
    ...(idempotent.length === 0
      ? []
      : [
          '  // These take an idempotency key, so dsp also sends them twice.',
          `  idempotent: ${printed(idempotent, '  ', 84)},`,
        ]),
    ...checkLines(actions.length > 0 ? onceExample(actions) : templateOnce),
    '});',
    '',
    exportLines(name, ['workloads: { actions }', "workload: 'actions'", ...settings, ...usual]),
  ];
  return lines.join('\n');
}

const templateLines = [
  `  ${fillIn('the requests of your service; these two are only examples')}`,
  '  // `key` is one of 1 to 5, so that clients collide. `id` is unique in the run.',
  '  actions: {',
  "    create: ({ http, key, id }) => http.post('/orders', { customer: key, reference: id }),",
  "    list: ({ http }) => http.get('/orders'),",
  '  },',
];

const templateOnce = `create: async ({ http }) =>
    //   (await http.get('/orders')).map((each: any) => each.reference),`;

function apiLines({ file, actions, credentials }: Api): string[] {
  const headers = credentials.filter(({ place }) => place === 'header');
  const schemes = commentText(credentials.map(({ scheme }) => scheme).join(', '), 50);
  return [
    ...(credentials.length === 0
      ? []
      : [`  ${fillIn(`replace each ${placeholder} with a test user's credential (${schemes})`)}`]),
    ...(headers.length === 0
      ? []
      : [
          `  headers: ${printed(new Map(headers.map(({ name, value }) => [name, value])), '  ', 86)},`,
        ]),
    ...(actions.some(({ usesKey }) => usesKey)
      ? [
          `  ${fillIn('what `key` names must exist, from a seed script or `setUp` of the system')}`,
          '  keys: [1, 2, 3, 4, 5],',
        ]
      : []),
    `  // From ${commentText(file)}. \`id\` is unique in the run. Delete what you do not need.`,
    '  actions: {',
    ...actions.flatMap(({ name, code, operation: { method, path, summary } }) => [
      ...(summary.trim() === ''
        ? []
        : [`    // ${commentText(`${method.toUpperCase()} ${path}: ${summary}`)}`]),
      `    ${name}: ${code},`,
    ]),
    '  },',
  ];
}

/** Prefers an action whose effects another one lists, and then one with an idempotency key. */
function onceExample(actions: readonly Action[]): string {
  const listOf = ({ operation: { path } }: Action) =>
    actions.find(({ operation }) => operation.method === 'get' && operation.path === path);
  const rankOf = (each: Action): number =>
    [each.operation.method === 'post', each.marked, listOf(each), each.isIdempotent].reduce(
      (rank: number, sign) => rank * 2 + (sign ? 1 : 0),
      0,
    );
  const action = actions.toSorted((a, b) => rankOf(b) - rankOf(a))[0]!;
  if (action.marked === undefined)
    return `${action.name}: async () => [], // Send \`id\` in its request, and read them all here.`;
  const { name, code } = action.marked;
  const read = fieldName(name) === name ? `each.${name}` : `each[${quoted(name)}]`;
  const list = listOf(action);
  const get = `http.get(${list?.target ?? "'/path/that/lists/them'"})`;
  const all = list?.usesKey
    ? `(await Promise.all([1, 2, 3, 4, 5].map((key) => ${get}))).flat()`
    : `(await ${get})`;
  const lines = [
    `${action.name}: async ({ http }) =>`,
    `  ${all}`,
    `    .map((each: any) => ${idFrom(code, read)}),`,
  ];
  return lines.join('\n    // ');
}

const checkLines = (once: string): string[] => [
  `  ${fillIn('`once`, `invariants`, or both. While both are empty, no run is valid')}`,
  '  // For an action: the `id`s that took effect, with repeats. To query a database, connect to',
  '  // `nodes.NAME.url` with your driver: docs/actions.md has a function `sql` to copy.',
  '  once: {',
  `    // ${once}`,
  '  },',
  "  // Assertions that hold after the faults have healed: import assert from 'node:assert/strict'.",
  '  invariants: {',
  "    // 'no balance is negative': async ({ http }) =>",
  "    //   assert((await http.get('/wallets/1')).balance >= 0),",
  '  },',
];
