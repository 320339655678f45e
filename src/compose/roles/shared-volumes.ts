/**
 * Finds the volumes and bind mounts that several nodes use, as services or as replicas. They cannot
 * be on a node's disk, which fails with its node.
 */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { buildOf, stageOf } from '../project/build.ts';
import type { Group } from '../project/groups.ts';
import { knownImage } from '../project/images.ts';
import { type Mount, volumeOf } from '../project/mounts.ts';
import type { Project } from '../project/project.ts';
import type { Service } from '../project/service.ts';
import { own } from '../project/values.ts';
import { isWithin } from '../../core/host/paths.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { imageLayoutOf } from './image-layout.ts';
import {
  looksLikeData,
  reachesHost,
  type Sharing,
  type SharedVolumes,
  storageOf,
} from './storage.ts';

/** One service's mount of a volume or a host path. */
interface Use {
  readonly service: Service;
  readonly mount: Mount;
  readonly hasReplicas: boolean;
  readonly isData: boolean;
  readonly needsDisk: boolean;
}

export function sharedVolumesOf(
  project: Project,
  groups: readonly Group[],
  overrides: Readonly<Record<string, RoleDefinition>>,
): SharedVolumes {
  const uses = groups.flatMap(({ name, members }) =>
    members.flatMap((member) =>
      usesOf(member, own(overrides, name) ?? {}, members.length, project),
    ),
  );
  return new Map(
    [...Map.groupBy(uses, ({ mount }) => volumeOf(mount))]
      .filter(([, all]) => all.length > 1 || all[0]!.hasReplicas)
      .flatMap(([name, all]) => {
        const sharing = sharingOf(all, project);
        return sharing ? [[name, sharing] as const] : [];
      }),
  );
}

function usesOf(original: Service, role: RoleDefinition, members: number, project: Project): Use[] {
  const service = { ...original, build: buildOf(original, project) };
  const { count = service.replicas } = role;
  const hasReplicas =
    count === 'nodes' || (typeof count === 'number' ? count : count.length) > members;
  const { dataFolder } = storageOf(service, [], project.folder);
  const isStore =
    role.status !== undefined || Boolean(knownImage(service.image) ?? role.ports?.peers?.length);
  return service.mounts
    .filter(({ type, source }) =>
      type === 'bind' ? !reachesHost(source, project.folder) : type === 'volume' && source !== '',
    )
    .map((mount) => {
      const isData = mount.target === dataFolder;
      const needsDisk =
        mount.target === role.dataFolder ||
        (isData &&
          (role.privateFiles === false ||
            (isStore && (hasReplicas || looksLikeData(mount.target)))));
      return { service, mount, hasReplicas, isData, needsDisk };
    });
}

function sharingOf(uses: readonly Use[], project: Project): Sharing | undefined {
  const { type, source } = uses[0]!.mount;
  if (uses.some(({ needsDisk }) => needsDisk)) return { content: 'disks' };
  if (type === 'volume')
    return { content: 'image', seed: uses.map((use) => seedOf(use, project)).find(Boolean) };
  if (uses.every(({ mount }) => mount.readOnly)) return undefined;
  // An empty folder instead of a missing `.env` would only make the program fail.
  const isData = uses.some((use) => use.isData) && !isWithin(project.folder, source);
  if (isData || (!existsSync(source) && !basename(source).includes('.')))
    return { content: 'empty' };
  return existsSync(source) ? { content: 'copy', seed: source } : undefined;
}

/**
 * Finds the host files with which Docker would fill a new volume from the image. Data folders are
 * skipped, because in the checkout they hold the user's data.
 */
function seedOf({ service, mount }: Use, project: Project): string | undefined {
  const stage = stageOf(service, project);
  if (stage === undefined) return undefined;
  const { home, sourceOf } = imageLayoutOf({ ...service, mounts: [] }, stage, true);
  if (looksLikeData(mount.target) && mount.target !== home.target) return undefined;
  const seed = sourceOf(mount.target);
  return seed && existsSync(seed) && !reachesHost(seed, project.folder) ? seed : undefined;
}
