/**
 * For `dsp init`: generates the workload and the settings of a new configuration for a service. The
 * actions come from the project's OpenAPI file (`api`), or else from a template. `printed(value,
 * indent, width)` turns a value into source code.
 */
import type { DatabaseConnection } from './database.ts';
import type { GeneratedAction } from './openapi/action.ts';
import type { Api } from './openapi/api.ts';
import { credentialPlaceholder } from './openapi/security.ts';
import { preparedIdBase, uuidLine } from './openapi/variables.ts';
import { exportLines, fillIn } from './scaffold.ts';
import { checkLines } from './service-checks.ts';
import { serviceSettings } from './service-settings.ts';
import type { ProjectSurvey } from './survey.ts';
import { hasReadyTraffic, trafficLines } from './traffic/offer.ts';
import { accessor, commentText, printLiteral } from './typescript.ts';

/**
 * The code after the system definition, which must be named `server`. `settings` are added to the
 * defaults.
 */
export function serviceLines(
  { name, api, traffic }: ProjectSurvey,
  settings: readonly string[],
  databases: readonly DatabaseConnection[] = [],
): string {
  const actions = api?.actions ?? [];
  const idempotent = actions.filter((each) => each.isIdempotent).map((each) => each.name);
  const defaults = Object.entries(serviceSettings).map(
    ([field, value]) => `${field}: ${printLiteral(value, '  ', 90)}`,
  );
  const lines = [
    ...([...actions, ...(api?.prepared.values() ?? []), api?.login].some((each) => each?.usesUuid)
      ? [uuidLine, '']
      : []),
    ...(hasReadyTraffic(traffic)
      ? [
          '// For `dsp test`. `dsp explore` uses `traffic` below, unless you pass `--workload actions`.',
        ]
      : []),
    'const actions = defineWorkload({',
    '  system: server,',
    ...(api && actions.length > 0 ? apiLines(api) : templateLines),
    ...(idempotent.length === 0
      ? []
      : [
          '  // These take an idempotency key, so dsp also sends them twice.',
          `  idempotent: ${printLiteral(idempotent, '  ', 84)},`,
        ]),
    ...checkLines(api, databases),
    '});',
    '',
    exportLines(
      name,
      ['workloads: { actions }', "workload: 'actions'", ...settings, ...defaults],
      trafficLines(traffic),
    ),
  ];
  return lines.join('\n');
}

export const exampleAction =
  "create: ({ http, key, id }) => http.post('/orders', { customer: key, reference: id })";

/** The workload's fields if no actions could be generated. */
const templateLines = [
  '  // For each client, which keeps its cookies and `http.headers`:',
  "  // login: ({ http }) => http.post('/login', { user: 'demo', password: 'demo' }),",
  '  // Once for each key. Actions get the result as `prepared`:',
  "  // prepare: ({ http, key }) => http.post('/customers', { name: `customer ${key}` }),",
  `  ${fillIn('the requests of your service; these two are only examples')}`,
  '  // `key` is one of 1 to 5, so that clients collide. `id` is unique in the run.',
  '  actions: {',
  `    ${exampleAction},`,
  "    list: ({ http }) => http.get('/orders'),",
  '  },',
];

/** The workload's fields from an OpenAPI file: credentials, login, `prepare`, keys and actions. */
function apiLines({ file, actions, credentials, login, prepared }: Api): string[] {
  const headers = credentials.filter(
    (each) => each.location === 'header' && each !== login?.credential,
  );
  const schemes = commentText(credentials.map(({ scheme }) => scheme).join(', ') || 'login', 50);
  return [
    ...(credentials.length === 0 && login === undefined
      ? []
      : [
          `  ${fillIn(`replace each ${credentialPlaceholder} with a test user's credential (${schemes})`)}`,
        ]),
    ...(headers.length === 0
      ? []
      : [
          `  headers: ${printLiteral(new Map(headers.map(({ name, value }) => [name, value])), '  ', 86)},`,
        ]),
    ...(login
      ? [
          '  // The user must exist in each run: create it in `setUp` or a seed script.',
          '  login: async ({ http }) => {',
          ...login.lines.map((line) => `    ${line}`),
          '  },',
        ]
      : []),
    ...(prepared.size > 0 ? prepareLines(prepared) : []),
    ...keyLines([...actions, ...prepared.values()]),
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

/**
 * The field `keys`: fixed keys if a request uses `key` as the id of an existing object, and fresh
 * ones if a request uses it as a unique value, which succeeds only once.
 */
function keyLines(requests: readonly GeneratedAction[]): string[] {
  if (requests.some(({ needsSeed }) => needsSeed))
    return [
      `  ${fillIn('what `key` names must exist, from `prepare` or a seed script')}`,
      '  keys: [1, 2, 3, 4, 5],',
    ];
  return requests.some(({ takesKey }) => takesKey)
    ? ['  // The clients of one key compete for the same unique values.', "  keys: 'fresh',"]
    : [];
}

/** The function `prepare`, which sends the requests that create the objects the actions use. */
function prepareLines(prepared: Api['prepared']): string[] {
  const requests = [...prepared.values()];
  const used = new Set(requests.flatMap(({ variables }) => variables));
  // A second object from the same operation needs another `id`, so the variable must be mutable.
  const needsNewId = ({ operation, variables }: GeneratedAction, index: number): boolean =>
    variables.includes('id') && requests.findIndex((each) => each.operation === operation) < index;
  const keyword = requests.some(needsNewId) ? 'let' : 'const';
  return [
    '  // Creates the objects that the clients of one key share.',
    `  prepare: async ({ http${used.has('id') || used.has('key') ? ', key' : ''} }) => {`,
    ...(used.has('id')
      ? [`    ${keyword} id = ${preparedIdBase} + key; // No action has this id.`]
      : []),
    ...(requests.some(({ isUndescribed }) => isUndescribed) ? createLines : []),
    '    const prepared: any = {};',
    ...[...prepared].flatMap(([field, request], index) => {
      const call = request.isUndescribed
        ? request.call.replace('http.post', 'create')
        : request.call;
      const line = `    ${accessor('prepared', [field])} = await ${call};`;
      return needsNewId(request, index) ? ['    id += 1000000;', line] : [line];
    }),
    '    return prepared;',
    '  },',
  ];
}

/**
 * A helper for `prepare` that searches the `Location` header and the body for a new object's id.
 */
const createLines = [
  '    // The OpenAPI file does not say where the id of the new object is.',
  '    const create = async (path: string, sent?: any, options = {}) => {',
  "      const { headers, body } = await http.send('POST', path, { body: sent, ...options });",
  "      const found = headers['location']?.match(/([^/]+)\\/?$/)?.[1] ?? body?._id ?? body;",
  '      return { id: found, ...sent, ...body?.data, ...body };',
  '    };',
];
