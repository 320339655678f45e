/** Finds the program that gets an argument which is added to a Compose service's command. */
import { basename } from 'node:path';
import { imageName, readyMadeFor } from '../../../../compose/project/images.ts';
import type { ServiceFacts } from './service-facts.ts';

/** Empty if that is not known. */
export function flagReceiverOf({ service, stage, image, product }: ServiceFacts): string {
  const { entrypoint, command = [] } = service;
  // The argument would replace the command of the Dockerfile, and not extend it.
  if (stage !== undefined && command.length === 0 && entrypoint === undefined) return '';
  const words = [...(entrypoint ?? stage?.entrypoint ?? []), ...command];
  // The official images' script passes its arguments on.
  const first = words.find((word) => basename(word) !== 'docker-entrypoint.sh') ?? '-';
  if (!first.startsWith('-')) return basename(first);
  // It also starts the server if it gets only flags. The scripts of other images may not.
  const isOfficial = !image.includes('/') && product?.officialImages?.includes(imageName(image));
  return readyMadeFor(image) ?? (isOfficial ? imageName(image) : '');
}
