/** Extracts a server's image, exposed ports and data folder from its Dockerfile. */
import { parseDockerfile } from '../../compose/project/dockerfile.ts';
import { detected, type DetectedFacts } from './detected-facts.ts';

/** `name` is what the image will be called once it is built. */
export function dockerfileFindings(text: string, name: string): DetectedFacts {
  const { ports, volumes } = parseDockerfile(text);
  return {
    ...detected('image', name, `the Dockerfile: docker build -t ${name} .`),
    ...detected('ports', ports, 'Dockerfile (EXPOSE)'),
    ...detected('dataFolder', volumes[0], 'Dockerfile (VOLUME)'),
  };
}

/**
 * Whether the image has no command and copies no files. Such an image is for development or CI,
 * with the code mounted into it, and cannot run the application by itself.
 */
export function hasOnlyTools(text: string): boolean {
  const { command, entrypoint, copies } = parseDockerfile(text);
  return (command ?? entrypoint ?? copies) === undefined;
}
