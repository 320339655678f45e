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
  if ((source ?? options.client) !== undefined) return 'cluster';
  if (options.kind === undefined && hasOnlyDriver(surveyed)) return 'example';
  if (kind === 'service') return 'roles';
  if (kind === 'cluster') {
    const system = product === undefined ? composeSystemOf(surveyed) : undefined;
    return system !== undefined && system.added === undefined ? 'roles' : 'cluster';
  }
  // A folder without code was made for testing a cluster that is built elsewhere.
  const hasCode = hasProgram(surveyed) || surveyed.tree.matching(sourceFile).length > 0;
  return hasCode ? undefined : 'cluster';
}

const hasOnlyDriver = (surveyed: ProjectSurvey): boolean =>
  surveyed.stock.length > 0 && !hasProgram(surveyed) && !surveyed.hasConsensus;

const hasProgram = ({ application, findings, compose, api, isWeb }: ProjectSurvey): boolean =>
  isWeb || (application ?? findings.command ?? findings.image ?? compose ?? api) !== undefined;

const sourceFile =
  /\.(c|cc|cpp|zig|go|rs|py|rb|php|java|kt|scala|clj|cs|fs|[cm]?[jt]sx?|exs?|erl|hs|ml|swift|dart|cr|lua|pl)$/;
