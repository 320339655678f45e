/** Chooses the stage to build, in a Dockerfile that makes several images. */
import { stagesIn } from '../../../compose/project/dockerfile.ts';

export interface StageChoice {
  /** Undefined for the last stage. */
  readonly target: string | undefined;
  /** The other stages that may be meant, if no name decides. */
  readonly otherTargets: readonly string[];
}

/** `names` are those that the image's stage may have, likeliest first. */
export function chooseStage(dockerfile: string, names: readonly string[]): StageChoice {
  const stages = stagesIn(dockerfile);
  const startable = stages.filter(({ stage }) => stage.command ?? stage.entrypoint);
  const named = [...names, 'production', 'prod'].find((each) =>
    startable.some(({ name }) => name === each),
  );
  if (named !== undefined) return { target: named, otherTargets: [] };
  const finished = startable.filter(
    ({ name }) =>
      !stages.some(({ parent }) => parent === name) && !/dev|test|debug/.test(name ?? ''),
  );
  const last = stages.at(-1)!.name;
  // The last stage may be a command-line tool beside the server.
  const servers = finished.filter(({ stage }) => stage.ports.length > 0).map(({ name }) => name);
  const chosen = last === undefined || servers.includes(last) ? last : (servers[0] ?? last);
  return {
    target: chosen === last ? undefined : chosen,
    otherTargets: finished.flatMap(({ name }) =>
      name === undefined || name === chosen ? [] : [name],
    ),
  };
}
