/** The actions that a project's OpenAPI file suggests. */
import { relative, resolve } from 'node:path';
import { at } from '../../../compose/project/values.ts';
import { DspError, usageError } from '../../../core/errors.ts';
import type { Sourced } from '../findings.ts';
import { type Action, actionOf } from './action.ts';
import { readDocument } from './document.ts';
import { apiFilesIn, hasApiName } from './find.ts';
import { type Linked, linksOf, type Use } from './links.ts';
import { type Login, loginOf } from './login.ts';
import { type Operation, operationsOf } from './operations.ts';
import { type Credential, credentialOf } from './security.ts';
import { select, type Selection } from './selection.ts';

export interface Api extends Pick<Selection, 'leftOut'> {
  /** Relative to the project's folder. */
  readonly file: string;
  /** May be empty. */
  readonly actions: readonly Action[];
  /** The requests of `prepare` in their order, by their field in `prepared`. */
  readonly prepared: ReadonlyMap<string, Action & Use>;
  readonly login: Login | undefined;
  /** Those that its actions need. */
  readonly credentials: readonly Credential[];
  /** The `$ref`s that could not be followed. */
  readonly unresolved: readonly string[];
}

/** A folder such as `openapi/` may have hundreds of fragments. */
const triedMax = 30;

/**
 * The file that is `named`, which must be readable, or else the first in the folder that has
 * operations. Of several, one with `preferred` in its path comes first.
 */
export function surveyApi(
  folder: string,
  named: string | undefined,
  preferred = '',
): { readonly api?: Api; readonly problem?: Sourced<string> } {
  if (named !== undefined) return { api: at(`--openapi ${named}`, () => readApi(named, folder)) };
  const isPreferred = (file: string): number => Number(file.split('/').includes(preferred));
  const files = apiFilesIn(folder).toSorted((a, b) => isPreferred(b) - isPreferred(a));
  let problem: Sourced<string> | undefined;
  for (const file of files.slice(0, triedMax)) {
    try {
      return { api: readApi(resolve(folder, file), folder), ...(problem && { problem }) };
    } catch (thrown) {
      if (!(thrown instanceof DspError)) throw thrown;
      // `openapitools.json` and the like are not descriptions, and are not broken.
      const isMeant =
        hasApiName(file) &&
        (thrown.cause !== undefined || /(^|\/)(openapi|swagger)\.\w+$/i.test(file));
      if (isMeant) problem ??= { from: file, value: thrown.message };
    }
  }
  return problem ? { problem } : {};
}

/** Throws a usage error for a file that cannot be read or has no operations. */
export function readApi(path: string, folder: string): Api {
  const document = readDocument(path, folder);
  const operations = operationsOf(document);
  if (operations.length === 0) throw usageError('it has no operations under "paths"');
  const { chosen, suitable, leftOut } = select(operations);
  const schemes = new Set<string>();
  const actions: Action[] = [];
  const written = (operation: Operation, linked: Linked, collides = false): Action => {
    for (const scheme of operation.security) schemes.add(scheme);
    const inQuery = operation.security
      .map((scheme) => credentialOf(document, scheme))
      .filter(({ place }) => place === 'query')
      .map(({ name, value }) => [name, value] as const);
    const taken = actions.map(({ name }) => name);
    return actionOf(document, operation, taken, new Map(inQuery), linked, collides);
  };
  const { of, prepared } = linksOf(document, suitable, written);
  for (const operation of chosen)
    actions.push(written(operation, of(operation), operation.method === 'post'));
  const credentials = [...schemes].map((scheme) => credentialOf(document, scheme));
  const login = loginOf(document, operations, credentials);
  const unresolved = [...document.unresolved];
  return {
    file: relative(folder, path),
    actions,
    prepared,
    login,
    leftOut,
    credentials,
    unresolved,
  };
}
