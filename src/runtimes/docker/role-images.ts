/** Pulls or builds the image of each role before anything starts. */
import { addAbortListener, once } from 'node:events';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { present } from '../../core/data/present.ts';
import { environmentError } from '../../core/errors.ts';
import { unguarded } from '../../core/host/confinement.ts';
import { startUserProgram } from '../../core/host/user-program.ts';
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
    const volumes = module ? [] : await volumesOf(docker, current);
    const dataFolder = dataFolderIn(spec, role, volumes);
    const { Id: id } = await docker.getImage(current).inspect();
    return {
      current,
      next: next?.image ?? current,
      id,
      dataFolder,
      volumes,
      ...present({ platform }),
    };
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
  const build = startUserProgram({
    command: ['docker', 'build', '--quiet', ...flags, resolve(context)],
    environment: process.env,
    confinement: unguarded('tool'),
    lifetime: 'foreground',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  using _cancellation = addAbortListener(signal, () => build.kill());
  const [stdout, stderr] = await Promise.all([
    text(build.stdout!),
    text(build.stderr!),
    once(build, 'close', { signal }),
  ]).catch(({ code, message }: NodeJS.ErrnoException): [string, string] => [
    '',
    code === 'ENOENT' ? 'the docker command is not installed' : message,
  ]);
  signal.throwIfAborted();
  if (build.exitCode === 0) return stdout.trim().split('\n').at(-1)!;
  const lines = stderr.trim().split('\n');
  const cause = lines.findLast((line) => /^error\b/i.test(line)) ?? lines.at(-1);
  throw environmentError(
    `cannot build the image of ${role}: ${cause}`,
    `docker build ${context} shows its output; --image ${role}=IMAGE uses an existing image`,
  );
}
