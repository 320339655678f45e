/** Pulls or builds the image of each role before anything starts. */
import { resolve } from 'node:path';
import { execa } from 'execa';
import { present } from '../../core/data/present.ts';
import { environmentError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { nameOfRole } from '../../core/model/roles.ts';
import type { ImageBuild } from '../../core/seams/role.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { System } from '../../core/seams/system.ts';
import type { Docker } from './daemon.ts';
import { dataFolderIn } from './data-folder.ts';
import { ensureImage, volumesOf } from './images.ts';
import type { RoleImage } from './role-image.ts';

/** The image that `--image` or the role names. Undefined if it has none, or must be built. */
export function namedImageOf(
  system: System,
  role: string,
  images: Plan['images'],
): string | undefined {
  const { image, build } = system.roles[role]!;
  return images[nameOfRole(system, role)] ?? (build === undefined ? image : undefined);
}

/**
 * Returns each role's images and data folder, by role name. `ownImage` is dsp's own image, for
 * roles that neither name nor build one.
 */
export async function roleImages(
  docker: Docker,
  spec: ClusterSpec,
  ownImage: Promise<string>,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, RoleImage>> {
  const { system, images, needs } = spec;
  const imageOf = async (role: string): Promise<RoleImage> => {
    const { module, build, next } = system.roles[role]!;
    const name = nameOfRole(system, role);
    const named = namedImageOf(system, role, images);
    // The role's platform does not apply to an image that `--image` substitutes.
    const platform = images[name] === undefined ? system.roles[role]!.platform : undefined;
    const current = named ?? (await (build ? builtImage(role, build, platform, signal) : ownImage));
    await ensureImage(docker, name, current, platform);
    if (needs.includes('nodes.upgrade') && next?.image !== undefined)
      await ensureImage(docker, `${name}, next version`, next.image, platform);
    const dataFolder = dataFolderIn(spec, role, module ? [] : await volumesOf(docker, current));
    return { current, next: next?.image ?? current, dataFolder, ...present({ platform }) };
  };
  const roles = Object.keys(system.roles).map(async (role) => [role, await imageOf(role)] as const);
  return new Map(await Promise.all(roles));
}

/**
 * Returns the image's id. It is built by Docker's command line, which applies `.dockerignore` and
 * uses BuildKit and its cache as Compose does.
 */
async function builtImage(
  role: string,
  { context, dockerfile = 'Dockerfile', args = {}, target }: ImageBuild,
  platform: string | undefined,
  signal: AbortSignal,
): Promise<string> {
  const flags = [
    `--file=${resolve(context, dockerfile)}`,
    ...Object.entries(args).map(([name, value]) => `--build-arg=${name}=${value}`),
    ...(target === undefined ? [] : [`--target=${target}`]),
    ...(platform === undefined ? [] : [`--platform=${platform}`]),
  ];
  const built = await execa('docker', ['build', '--quiet', ...flags, resolve(context)], {
    stdin: 'ignore',
    reject: false,
    cancelSignal: signal,
  });
  signal.throwIfAborted();
  if (!built.failed) return built.stdout.trim().split('\n').at(-1)!;
  const lines = built.stderr.trim().split('\n');
  const cause =
    built.code === 'ENOENT'
      ? 'the docker command is not installed'
      : (lines.findLast((line) => /^error\b/i.test(line)) ?? lines.at(-1));
  throw environmentError(
    `cannot build the image of ${role}: ${cause}`,
    `docker build ${context} shows its output; --image ${role}=IMAGE uses an existing image`,
  );
}
