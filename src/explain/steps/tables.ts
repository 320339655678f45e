/** The descriptions of all steps but those at points, by the name of their table in the manual. */
import { serviceCatalogue } from '../../services/sweep/catalogue.ts';
import { clusterCatalogue } from '../../sweep/cluster/catalogue.ts';
import type { StepManual } from '../../sweep/step.ts';

interface StepTable {
  readonly page: string;
  readonly steps: readonly StepManual[];
}

/** The runner performs these two itself, so no definition describes them. */
const calm: StepManual = {
  ids: ['calm'],
  what: 'Clients work without any fault, and dsp learns how the system normally behaves',
};
const firstStart: StepManual = {
  ids: ['first-start'],
  what: 'A node of a new cluster crashes at a point of [its first start](docs/reference/disks.md#the-first-start), and must still come up',
  page: 'docs/reference/disks.md#the-first-start',
};

const ofDefinitions = [...clusterCatalogue.definitions, ...serviceCatalogue.definitions].flatMap(
  ({ manuals }) => manuals,
);
/** Definitions may share a description, and the catalogues share definitions. */
const manuals = new Map([calm, ...ofDefinitions, firstStart].map((each) => [each.ids[0], each]));

const tableAt = (page: string, name?: StepManual['table']): StepTable => ({
  page,
  steps: [...manuals.values()].filter(({ table }) => table === name),
});

export const stepTables = {
  plain: tableAt('docs/reference/sweep-steps.md#steps'),
  elections: tableAt('docs/reference/sweep-steps.md#election-scenarios', 'elections'),
  patterns: tableAt('docs/reference/sweep-steps.md#steps-from-patterns', 'patterns'),
  membership: tableAt('docs/reference/sweep-steps.md#changes-of-members', 'membership'),
  services: tableAt('docs/guides/sweep.md#steps', 'services'),
  holders: tableAt('docs/guides/rules.md#steps-for-a-lock', 'holders'),
  events: tableAt('docs/guides/rules.md#the-steps', 'events'),
};
