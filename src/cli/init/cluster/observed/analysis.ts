/** What follows from an observed start, before any of it is written as a configuration. */
import type { ObservedServer, ObservedStart } from '../../../../core/model/observed-start.ts';
import { Origins } from '../../../../redaction/drafts/origins.ts';
import { dataOf, type ServerData } from './data-folders.ts';
import { ObservedFiles } from './files.ts';
import { type Observation, settingsOf } from './members.ts';
import { References } from './references.ts';
import { type ObservedRoles, rolesOf } from './roles.ts';
import { SavedFiles } from './saved-files.ts';
import { type SetUp, setUpOf } from './set-up.ts';

export interface Analysis extends Observation, ObservedRoles {
  readonly settings: ReadonlyMap<ObservedServer, string>;
  readonly data: ReadonlyMap<ObservedServer, ServerData>;
  readonly setUp: SetUp;
}

export function analysisOf(start: ObservedStart): Analysis {
  const files = new ObservedFiles(start);
  const origins = new Origins(start);
  const references = new References(start, origins);
  const saved = new SavedFiles(start, files, origins, references);
  const observation = { start, files, origins, references, saved };
  const roles = rolesOf(start.servers, (word) => origins.isPublic(word));
  const servers = roles.roles.flatMap(({ members }) => [...members.values()]);
  const settings = new Map(servers.map((server) => [server, settingsOf(server, observation)]));
  const data = new Map(
    servers.map((each) => [each, dataOf(each, settings.get(each)!, start, files)]),
  );
  return {
    ...observation,
    ...roles,
    settings,
    data,
    setUp: setUpOf(start, [...data.values()], files),
  };
}

/** Whether the nodes will begin with the data that the set-up has left, instead of repeating it. */
export const keepsData = (start: ObservedStart): boolean =>
  analysisOf(start).setUp.obstacle !== undefined;
