/**
 * Replaces the project's published images with builds of the checkout. Many Compose files are
 * written for people who install the application, so they run a release, and a test of that would
 * pass whatever a pull request changes.
 */
import { dirname, join, relative } from 'node:path';
import { buildOf } from '../../../compose/project/build.ts';
import { imageName } from '../../../compose/project/images.ts';
import type { Project } from '../../../compose/project/project.ts';
import type { Service } from '../../../compose/project/service.ts';
import { present } from '../../../core/data/present.ts';
import { depthOf, type ProjectTree } from '../project-tree.ts';
import { isInfrastructure, isTool, serverOfImage } from '../stock-servers.ts';
import { commentText } from '../typescript.ts';
import { type SourceDockerfile, sourceDockerfilesIn } from './dockerfiles.ts';
import { componentOf, isGenericWord, nameParts, projectNamesOf } from './image-names.ts';
import { chooseStage } from './stages.ts';

export interface CheckoutBuild extends SourceDockerfile {
  /** The published image that it replaces. */
  readonly image: string;
  readonly target: string | undefined;
  /** Other Dockerfiles and stages that may be the image's. */
  readonly alternatives: readonly string[];
}

/** By the name of the service. */
export type CheckoutBuilds = ReadonlyMap<string, CheckoutBuild>;

export function checkoutBuildsOf(
  project: Project,
  tree: ProjectTree,
  systemName: string,
): CheckoutBuilds {
  const names = projectNamesOf(tree.root, systemName);
  const published = project.services.flatMap((service) => {
    const { name, image = '' } = service;
    const isStock = serverOfImage(image) !== undefined || isTool(image) || isInfrastructure(image);
    const component = isStock || buildOf(service, project) ? undefined : componentOf(image, names);
    return component === undefined ? [] : [{ name, image, component }];
  });
  const builds = new Map<string, CheckoutBuild>();
  const dockerfiles = published.length === 0 ? [] : sourceDockerfilesIn(tree);
  for (const { name, image, component } of published) {
    const others = published.filter((other) => imageName(other.image) !== imageName(image));
    const [best, ...rest] = candidatesFor(
      component,
      others.map((other) => other.component),
      // One that starts from the published image only adds to the release.
      dockerfiles.filter(({ base }) => imageName(base) !== imageName(image)),
    );
    if (best === undefined) continue;
    const stageNames = [imageName(image), component.join('-')];
    const { target, otherTargets } = chooseStage(tree.read(best.path), stageNames);
    const alternatives = [
      ...(best.path === 'Dockerfile' ? [] : rest.map(({ path }) => path)),
      ...otherTargets.map((other) => `target ${other}`),
    ];
    builds.set(name, { ...best, image, target, alternatives });
  }
  return builds;
}

type Component = readonly string[];

const isNamedAfter = ({ path }: SourceDockerfile, component: Component): boolean =>
  component.length > 0 && component.every((word) => nameParts(path).includes(word));

/**
 * The Dockerfiles that may build a component, likeliest first. Only the main program may have one
 * whose path does not name it: `shop-search` may well come from another repository.
 */
function candidatesFor(
  component: Component,
  others: readonly Component[],
  dockerfiles: readonly SourceDockerfile[],
): SourceDockerfile[] {
  const named = dockerfiles.filter((each) => isNamedAfter(each, component));
  const unclaimed = dockerfiles.filter(
    (each) => !others.some((other) => isNamedAfter(each, other)),
  );
  const hasRival = others.some(
    (other) => other.every(isGenericWord) && !dockerfiles.some((each) => isNamedAfter(each, other)),
  );
  const isMain = component.length === 0 || (component.every(isGenericWord) && !hasRival);
  const rankOf = ({ path }: SourceDockerfile): number =>
    2 * depthOf(path) + (/(^|\/)Dockerfile$|default|prod/.test(path) ? 0 : 1);
  return (named.length === 0 && isMain ? unclaimed : named).toSorted(
    (a, b) => rankOf(a) - rankOf(b),
  );
}

/** The project as it is with the entries of `buildEntry`. */
export function withCheckoutBuilds(
  project: Project,
  builds: CheckoutBuilds,
  root: string,
): Project {
  const withBuild = (service: Service): Service => {
    if (!builds.has(service.name)) return service;
    const { context, path, target } = builds.get(service.name)!;
    const dockerfile = relative(context, path);
    return { ...service, build: { context: join(root, context), dockerfile, args: {}, target } };
  };
  return { ...project, services: project.services.map(withBuild) };
}

/** A service's lines in a Compose file that overrides `composeFile`. */
export function buildEntry(build: CheckoutBuild, composeFile: string): string {
  const { context, path, target, alternatives } = build;
  const fields = present({
    context: relative(dirname(composeFile), context) || '.',
    dockerfile: relative(context, path),
    target,
  });
  const choice =
    alternatives.length === 0 ? '' : ` # FILL IN: or ${commentText(alternatives.join(', '))}`;
  // Compose reads `$` as the start of a variable.
  const lines = Object.entries(fields).map(
    ([name, value]) => `      ${name}: ${JSON.stringify(value).replaceAll('$', () => '$$')}\n`,
  );
  return `    image: !reset null\n    build:${choice}\n${lines.join('')}`;
}
