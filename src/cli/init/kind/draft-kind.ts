/** Chooses which draft `dsp init` writes for a project. */
import type { ClusterSource } from '../cluster/recognise.ts';
import { composeSystemOf } from '../compose-system.ts';
import type { InitOptions, ProjectSurvey } from '../survey.ts';

/**
 * `roles`: a service, or the roles of a Compose file in which dsp recognises no store. `cluster`:
 * nodes and their client. `example`: the bundled example for the database whose driver it has.
 */
export type DraftKind = 'roles' | 'cluster' | 'example';

/** `source` is the file that starts a cluster's members. Undefined if only the user can choose. */
export function draftKindOf(
  surveyed: ProjectSurvey,
  source: ClusterSource | undefined,
  options: InitOptions,
): DraftKind | undefined {
  const { kind, product } = surveyed;
  if ((source ?? options.client ?? options.load) !== undefined) return 'cluster';
  if (options.kind === undefined && hasOnlyDriver(surveyed)) return 'example';
  if (kind === 'service') return 'roles';
  if (kind === 'cluster') return !product && isComposed(surveyed) ? 'roles' : 'cluster';
  // A folder without code was made for testing a cluster that is built elsewhere.
  return hasProgram(surveyed) || hasSources(surveyed) ? undefined : 'cluster';
}

/** Whether the Compose file runs the system, and not only the servers that its code connects to. */
function isComposed(surveyed: ProjectSurvey): boolean {
  const system = composeSystemOf(surveyed);
  const role = system?.compose.roles.find(({ name }) => name === system.clients);
  return role !== undefined && (role.kind === 'own' || !hasSources(surveyed));
}

const hasOnlyDriver = (surveyed: ProjectSurvey): boolean =>
  surveyed.stock.length > 0 && !hasProgram(surveyed) && !surveyed.hasConsensus;

const hasProgram = ({ application, findings, compose, api, isWeb }: ProjectSurvey): boolean =>
  isWeb || (application ?? findings.command ?? findings.image ?? compose ?? api) !== undefined;

const sourceFile =
  /\.(c|cc|cpp|zig|go|rs|py|rb|php|java|kt|scala|clj|cs|fs|[cm]?[jt]sx?|exs?|erl|hs|ml|swift|dart|cr|lua|pl)$/;

const hasSources = ({ tree }: ProjectSurvey): boolean => tree.matching(sourceFile).length > 0;
