/** The tables whose rows `dsp explain` prints too, from the descriptions in `src/explain`. */
import { kindOfStep } from '../../src/core/model/step-id.ts';
import { checkerDescriptions, claimOfChecker } from '../../src/explain/checkers.ts';
import { descriptionsIn } from '../../src/explain/findings/description.ts';
import { findingGroups } from '../../src/explain/findings/groups.ts';
import { promiseDescriptions } from '../../src/explain/promises.ts';
import { isSurvivable } from '../../src/core/model/promises.ts';
import {
  linuxStateDescriptions,
  posixStateDescriptions,
} from '../../src/explain/steps/crash-states.ts';
import { pointFaults, pointLeads } from '../../src/explain/steps/points.ts';
import { stepTables } from '../../src/explain/steps/tables.ts';
import { ruleDescriptions } from '../../src/explain/rules.ts';
import { unknownReasons, verdictMeanings } from '../../src/explain/verdicts.ts';
import { code, codes, type Row, withoutEmptyColumns } from './cells.ts';

function tableNamed<Table>(tables: Readonly<Record<string, Table>>, name = ''): Table {
  const table = tables[name];
  if (table === undefined) throw new Error(`${name} is none of ${Object.keys(tables).join(', ')}`);
  return table;
}

export const stepsTable = (name?: string): readonly Row[] =>
  withoutEmptyColumns([
    ['pattern', 'step', 'what happens', 'a bug that it finds'],
    ...tableNamed(stepTables, name).steps.map(({ ids, patterns = [], what, finds = '' }) => [
      codes(patterns),
      codes(ids),
      what,
      finds,
    ]),
  ]);

export function stepConditionsTable(): readonly Row[] {
  const all = Object.values(stepTables).flatMap(({ steps }) => steps);
  const byCondition = Map.groupBy(all, ({ condition }) => condition);
  const rows = [...byCondition].flatMap(([condition, same]) => {
    const kinds = same.flatMap(({ ids }) => ids.map(kindOfStep));
    return condition === undefined ? [] : [[codes(kinds), condition]];
  });
  return [['step', 'condition'], ...rows];
}

export const pointFaultsTable = (): readonly Row[] => [
  ['step', 'what happens'],
  ...Object.values(pointFaults).map(({ id, what }) => [code(id), what.replace('CALL', 'the call')]),
];

export const pointLeadsTable = (): readonly Row[] => [
  ['prefix', 'what leads to the point'],
  ...Object.entries(pointLeads).map(([prefix, what]) => [prefix ? code(prefix) : 'none', what]),
];

export const crashStatesTable = (model?: string): readonly Row[] =>
  withoutEmptyColumns([
    ['state', 'what happens to unsynced changes', 'a bug that it finds'],
    ...Object.entries(
      tableNamed({ linux: linuxStateDescriptions, posix: posixStateDescriptions }, model),
    ).map(([name, { what, finds = '' }]) => [code(name), what, finds]),
  ]);

export const findingsTable = (name?: string): readonly Row[] => [
  ['finding', 'meaning'],
  ...descriptionsIn(tableNamed(findingGroups, name)).map(([type, { what }]) => [code(type), what]),
];

export const warningsTable = (): readonly Row[] => [
  ['finding', 'why it is only a warning'],
  ...Object.values(findingGroups)
    .flatMap(descriptionsIn)
    .flatMap(([type, { whyWarning }]) => (whyWarning ? [[code(type), whyWarning]] : [])),
];

/** The checkers whose page is the section with this anchor. */
export const checkersTable = (anchor?: string): readonly Row[] =>
  withoutEmptyColumns([
    ['checker', 'what must hold', 'what it misses'],
    ...Object.entries(checkerDescriptions)
      .filter(([, { page }]) => page.endsWith(`#${anchor}`))
      .map(([name, { misses = '' }]) => [code(name), claimOfChecker(name), misses]),
  ]);

export const promisesTable = (): readonly Row[] => [
  ['promise', 'meaning', 'values', 'without a declaration'],
  ...Object.entries(promiseDescriptions)
    .filter(([name]) => !isSurvivable(name))
    .map(([name, { what, values, assumed }]) => [code(name), what, values, assumed]),
];

export const unknownReasonsTable = (): readonly Row[] => [
  ['reason', 'meaning', 'what to do'],
  ...Object.entries(unknownReasons).flatMap(([reason, meanings]) =>
    meanings.map(([what, next]) => [code(reason), what, next]),
  ),
];

export const rulesTable = (): readonly Row[] => [
  ['rule', 'claim'],
  ...Object.values(ruleDescriptions).map(({ form, what }) => [code(form), what]),
];

export const verdictsTable = (): readonly Row[] => [
  ['verdict', 'exit status', 'meaning'],
  [code('valid'), '0', verdictMeanings.valid[0]],
  [code('invalid (safety)'), '1', verdictMeanings.safety[0]],
  [code('invalid (liveness)'), '1', verdictMeanings.liveness[0]],
  [code('unknown (…)'), '2', verdictMeanings.unknown[0]],
];
