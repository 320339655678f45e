/**
 * Finds and reads the Dockerfile of a Compose service. `at` prefixes an error with the file or key
 * in which it occurred.
 */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { parseDockerfile, type DockerfileStage } from './dockerfile.ts';
import { readComposeText } from './document.ts';
import { isRemote } from './fields.ts';
import type { Project } from './project.ts';
import type { Build, Service } from './service.ts';
import { withLocation } from './values.ts';

/** The service's `build`, or that of another service which builds the image that this one names. */
export const buildOf = (
  { build, image }: Service,
  { services }: Pick<Project, 'services'>,
): Build | undefined =>
  build ?? services.find((other) => other.build && other.image === image)?.build;

/**
 * Parses the Dockerfile stage that the service runs. Undefined if the service is not built here.
 */
export function stageOf(service: Service, project: Project): DockerfileStage | undefined {
  const build = buildOf(service, project);
  if (build === undefined) return undefined;
  return withLocation(`${project.file}: services.${service.name}`, () => {
    if (isRemote(build.context))
      throw usageError('a build context must be a local folder', 'build it, and use `image`');
    const path = resolve(build.context, build.dockerfile ?? 'Dockerfile');
    const name = relative(project.folder, path);
    if (!existsSync(path)) throw usageError(`there is no ${name} to build from`);
    return withLocation(name, () =>
      parseDockerfile(readComposeText(path), build.args, build.target),
    );
  });
}
