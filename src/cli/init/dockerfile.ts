/** The findings of a Dockerfile: the ports that it exposes, and its data folder. */
import { parseDockerfile } from '../../config/compose/dockerfile.ts';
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
