/** What `dsp init` prints about a service: its actions, and what must be filled in. */
import type { Api } from './openapi/api.ts';
import type { InitRow } from './row.ts';
import type { ProjectSurvey } from './survey.ts';
import { hasReadyTraffic, recordStep, trafficSteps } from './traffic/offer.ts';
import { commentText } from './typescript.ts';

export function actionRows({ api }: ProjectSurvey): readonly InitRow[] {
  const examples = (why: string): InitRow => ['actions', 'two examples, to be replaced', why];
  if (api === undefined) return [examples('no OpenAPI file was found; --openapi FILE names one')];
  const { file, actions, leftOut, unresolved } = api;
  const used = new Set(actions.map(({ operation }) => operation)).size;
  const total = used + [...leftOut.values()].flat().length;
  return [
    actions.length === 0
      ? examples(`no operation of ${file} is suitable`)
      : ['actions', `${used} of ${total} operations`, file],
    ...Array.from(leftOut, ([why, operations]) => [
      'left out',
      firstAndCount(operations.map(({ method, path }) => `${method.toUpperCase()} ${path}`)),
      why,
    ]),
    ...(unresolved.length === 0
      ? []
      : [['not read', firstAndCount(unresolved), `$ref in ${file}`]]),
  ];
}

const firstAndCount = ([first = '', ...others]: readonly string[]): string =>
  commentText(first, 36) + (others.length === 0 ? '' : ` and ${others.length} more`);

/** Recorded traffic comes first, because it needs no actions. */
export function serviceSteps({ api, traffic }: ProjectSurvey): readonly InitRow[] {
  const guide = 'see node_modules/dsp-harness/docs/guides/actions.md';
  if (hasReadyTraffic(traffic))
    return [
      ['next', 'check what is marked FILL IN', 'above the actions, which only dsp test needs'],
      ...trafficSteps(traffic),
      ['later', 'complete the actions', guide],
      ['later', 'npx dsp test', 'whether it keeps its promises under faults'],
    ];
  return [
    ...credentialRows(api),
    ['next', 'check what is marked FILL IN', guide],
    ['next', 'npx dsp explore', 'tries races and failed statements; needs no invariant'],
    recordStep,
    ['next', 'fill in once or invariants', 'optional: for your business invariants'],
    ['next', 'npx dsp test --nemesis none', 'whether every action can succeed'],
    ['next', 'npx dsp test', 'whether it keeps its promises under faults'],
  ];
}

/** Says so if `dsp explore` would find no database that it can restore. */
export function storeRows({ storage, stock }: ProjectSurvey): readonly InitRow[] {
  if (stock.some(({ value }) => ['postgresql', 'mariadb'].includes(value.example))) return [];
  const sqlite = storage.stores.find(({ value }) => value === 'sqlite');
  const need = 'dsp explore needs PostgreSQL, MySQL or Redis';
  if (sqlite) return [['database', 'SQLite', `${sqlite.from}; ${need}`]];
  return stock.length === 0 ? [['database', 'none found', need]] : [];
}

const credentialRows = (api: Api | undefined): readonly InitRow[] =>
  api === undefined || api.credentials.length === 0
    ? []
    : [
        [
          'next',
          'fill in the credentials',
          `${api.file} asks for ${firstAndCount(api.credentials.map(({ scheme }) => scheme))}`,
        ],
      ];
