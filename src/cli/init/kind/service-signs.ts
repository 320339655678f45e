/** The signs that a project is a web application. */
import type { ComposeSurvey } from '../compose.ts';
import { manifestWith } from '../manifests.ts';
import type { ProjectTree } from '../project-tree.ts';
import type { StoreSurvey } from '../stores.ts';
import { type Sign, signFrom } from './evidence.ts';
import { entryFileWith, shallowProductFiles } from './sources.ts';

export interface ServiceClues {
  /** The file of a framework or package that has a start command. */
  readonly startFile: string | undefined;
  /** The file that shows an HTTP server or describes its API. */
  readonly httpFile: string | undefined;
  readonly storage: StoreSurvey;
  readonly compose: ComposeSurvey | undefined;
}

export function serviceSigns({ startFile, httpFile, storage, compose }: ServiceClues): Sign[] {
  const isComposed = compose?.roles.some(({ kind, isCluster }) => kind === 'own' && !isCluster);
  // A driver for Redis says little: many stores speak its protocol.
  const database =
    storage.stores.find(({ value }) => value !== 'redis')?.from ??
    (compose?.roles.some((role) => role.database) ? compose.file : undefined);
  return [
    ...signFrom(
      startFile ?? (isComposed ? compose?.file : undefined),
      2,
      'it starts as one application',
    ),
    ...signFrom(httpFile, 1, 'it serves HTTP'),
    ...signFrom(database, 1, 'it uses a database'),
  ];
}

const servesHttp =
  /\bListenAndServe|\bhttp\.(Server\b|HandleFunc|NewServeMux)|\bHTTPServer\b|\bHttpServer\b|\b(Deno|Bun)\.serve\b|\bhttps?\.createServer\b|\baiohttp\.web\b|\bweb\.Application\(|\bKemal\b|\bVapor\b/;

/** Files that a web server runs. */
const webFile =
  /^((public|web|www|htdocs|src)\/)?index\.php$|^config\.ru$|(^|\/)[aw]sgi\.py$|WEB-INF\/web\.xml$/;

/** The file that shows that the project's code serves HTTP. */
export const httpServerIn = (tree: ProjectTree): string | undefined =>
  manifestWith(tree, 'web') ??
  shallowProductFiles(tree).find((file) => webFile.test(file)) ??
  (/^web:/m.test(tree.read('Procfile')) ? 'Procfile' : undefined) ??
  entryFileWith(tree, servesHttp);
