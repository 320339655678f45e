/** The findings of a Dockerfile: the ports that it exposes, and its data folder. */
import { parseDockerfile } from '../../compose/project/dockerfile.ts';
import { found, type Findings } from './findings.ts';

/** `name` is what the image will be called once it is built. */
export function dockerfileFindings(text: string, name: string): Findings {
  const { ports, volumes } = parseDockerfile(text);
  return {
    ...found('image', name, `the Dockerfile: docker build -t ${name} .`),
    ...found('ports', ports, 'Dockerfile (EXPOSE)'),
    ...found('dataFolder', volumes[0], 'Dockerfile (VOLUME)'),
  };
}

/** An image for development or CI, into which the code is mounted, cannot run the application. */
export function hasOnlyTools(text: string): boolean {
  const { command, entrypoint, copies } = parseDockerfile(text);
  return (command ?? entrypoint ?? copies) === undefined;
}
