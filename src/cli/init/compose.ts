/** The roles that a folder's Compose file has, and which of them clients should use. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stageOf } from '../../config/compose/build.ts';
import { groupServices } from '../../config/compose/groups.ts';
import { readyMadeFor } from '../../config/compose/images.ts';
import { listeningOf } from '../../config/compose/listening.ts';
import { composeFileNames, readProject, type Project } from '../../config/compose/project.ts';
import type { Service } from '../../config/compose/service.ts';
import { DspError } from '../../core/errors.ts';
import type { Sourced } from './findings.ts';
import { isInfrastructure, isTool, serverOfImage, type StockServer } from './stock-servers.ts';

export interface ComposeSurvey {
  readonly file: string;
  readonly roles: readonly ComposeRole[];
  /** Admin consoles and the like, on which nothing depends. */
  readonly tools: readonly string[];
  /** The databases and brokers among the roles. */
  readonly stock: readonly Sourced<StockServer>[];
}

export interface ComposeRole {
  readonly name: string;
  readonly nodes: number;
  /** Several services form it, such as `store1` to `store3`. */
  readonly isCluster: boolean;
  /** Its image, or how it is built. */
  readonly origin: string;
  readonly port: number | undefined;
  readonly kind: 'own' | 'infrastructure' | 'stock' | 'job';
  /** It is ready-made or a Node.js program, so it probably runs without its image. */
  readonly runsOnHost: boolean;
  /** The higher, the likelier it is what the user wants to test. */
  readonly rank: number;
}

/** `name` is the project's. Both fields are absent if the folder has no Compose file. */
export function surveyCompose(
  folder: string,
  name: string,
): { readonly compose?: ComposeSurvey; readonly problem?: Sourced<string> } {
  const file = composeFileNames.find((each) => existsSync(join(folder, each)));
  if (file === undefined) return {};
  try {
    return { compose: surveyOf(readProject(file, folder), name) };
  } catch (thrown) {
    if (!(thrown instanceof DspError)) throw thrown;
    return { problem: { from: file, value: thrown.message.replace(`${file}: `, '') } };
  }
}

function surveyOf(project: Project, projectName: string): ComposeSurvey {
  const { file, services } = project;
  const tools = services.filter(
    ({ name, build, image = '' }) =>
      build === undefined &&
      isTool(image) &&
      !services.some(({ dependsOn }) => dependsOn.includes(name)),
  );
  const kept = services.filter((service) => !tools.includes(service));
  const roles = groupServices(kept).map((group): ComposeRole => {
    const [first] = group.members;
    const stage = stageOf(first, project);
    const port = listeningOf(group, kept, stage).ports?.client;
    const nodes = group.members.length * first.replicas;
    const signs = [
      group.name === projectName,
      port !== undefined,
      first.build?.context === project.folder,
      stage !== undefined && /(^|[-_])(api|backend)$/.test(group.name),
      stage !== undefined,
      nodes > 1,
    ];
    return {
      name: group.name,
      nodes,
      isCluster: group.members.length > 1,
      origin: stage === undefined ? first.image! : `built from ${stage.base}`,
      port,
      kind: kindOf(first),
      runsOnHost: stage ? /(^|\/)node\b/.test(stage.base) : readyMadeFor(first.image) !== undefined,
      rank: signs.reduce((rank, sign) => rank * 2 + Number(sign), 0),
    };
  });
  const stock = kept.flatMap(({ name, build, image = '' }) => {
    const value = build ? undefined : serverOfImage(image);
    return value === undefined ? [] : [{ value, from: `${file} (${name})` }];
  });
  return { file, roles, tools: tools.map(({ name }) => name), stock };
}

function kindOf({ name, build, image, isJob }: Service): ComposeRole['kind'] {
  if (isJob) return 'job';
  if (build === undefined && (serverOfImage(image!) || isTool(image!))) return 'stock';
  return isInfrastructure(image ?? name) ? 'infrastructure' : 'own';
}

/** The likeliest role of a kind to be the one under test; of equals, the first. */
export const likeliest = (
  { roles }: ComposeSurvey,
  kind: ComposeRole['kind'],
): ComposeRole | undefined =>
  roles.filter((role) => role.kind === kind).toSorted((a, b) => b.rank - a.rank)[0];
