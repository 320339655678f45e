/** Chooses the stage to build, in a Dockerfile that makes several images. */
import { type DockerfileStage, parseDockerfile } from '../../../compose/project/dockerfile.ts';
import { DspError } from '../../../core/errors.ts';

export interface StageChoice {
  /** Undefined for the last stage. */
  readonly target: string | undefined;
  /** The other stages that may be meant, if no name decides. */
  readonly otherTargets: readonly string[];
}

/** `names` are those that the image's stage may have, likeliest first. */
export function chooseStage(dockerfile: string, names: readonly string[]): StageChoice {
  const text = dockerfile.replaceAll('\r\n', '\n');
  const heads = [...text.matchAll(/^FROM +(?:--\S+ +)*(\S+)(?: +AS +([\w.-]+))?/gim)];
  const startable = heads.flatMap(([, , name]) => {
    const stage = stageNamed(text, name);
    return (stage?.command ?? stage?.entrypoint) ? [{ name, ports: stage.ports }] : [];
  });
  const named = [...names, 'production', 'prod'].find((each) =>
    startable.some(({ name }) => name === each),
  );
  if (named !== undefined) return { target: named, otherTargets: [] };
  const finished = startable.filter(
    ({ name }) => !heads.some(([, base]) => base === name) && !/dev|test|debug/.test(name ?? ''),
  );
  const last = heads.at(-1)?.[2];
  // The last stage may be a command-line tool beside the server.
  const servers = finished.filter(({ ports }) => ports.length > 0).map(({ name }) => name);
  const chosen = last === undefined || servers.includes(last) ? last : (servers[0] ?? last);
  return {
    target: chosen === last ? undefined : chosen,
    otherTargets: finished.flatMap(({ name }) =>
      name === undefined || name === chosen ? [] : [name],
    ),
  };
}

/** Undefined for a line that only looks like a stage, such as SQL in a heredoc. */
function stageNamed(text: string, name: string | undefined): DockerfileStage | undefined {
  try {
    return parseDockerfile(text, {}, name);
  } catch (thrown) {
    if (thrown instanceof DspError) return undefined;
    throw thrown;
  }
}
