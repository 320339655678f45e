/**
 * Finds and reads a project's OpenAPI file, and generates a workload from it: actions, the requests
 * that prepare their objects, a login and credentials.
 */
import { relative, resolve } from 'node:path';
import { withLocation } from '../../../compose/project/values.ts';
import { DspError } from '../../../core/errors.ts';
import type { Sourced } from '../detected-facts.ts';
import { type ActionVariant, type GeneratedAction, actionOf } from './action.ts';
import { readDocument } from './document.ts';
import { editsOf } from './edits.ts';
import { apiFilesIn, apiFilesTriedMax, hasApiName } from './find.ts';
import { type LinkedValues, linksOf, type CreatorUse } from './links.ts';
import { type GeneratedLogin, loginOf } from './login.ts';
import { type ApiOperation, requiredOperationsOf } from './operations.ts';
import { type Credential, credentialOf } from './security.ts';
import { selectOperations, type Selection } from './selection.ts';

export interface Api extends Pick<Selection, 'leftOut'> {
  /** Relative to the project's folder. */
  readonly file: string;
  /** Empty if no operation is suitable. */
  readonly actions: readonly GeneratedAction[];
  /** The requests that `prepare` sends, in order, keyed by their field in `prepared`. */
  readonly prepared: ReadonlyMap<string, GeneratedAction & CreatorUse>;
  readonly login: GeneratedLogin | undefined;
  /** The credentials that the actions need. */
  readonly credentials: readonly Credential[];
  /** The `$ref`s that could not be followed. */
  readonly unresolved: readonly string[];
}

/**
 * Reads the file `named`, and throws if that fails. Without `named`, reads the first file in the
 * folder that has operations, starting with those that have `preferred` as a path segment.
 */
export function surveyApi(
  folder: string,
  named: string | undefined,
  preferred = '',
): { readonly api?: Api; readonly problem?: Sourced<string> } {
  if (named !== undefined)
    return { api: withLocation(`--openapi ${named}`, () => readApi(named, folder)) };
  const isPreferred = (file: string): number => Number(file.split('/').includes(preferred));
  const files = apiFilesIn(folder).toSorted((a, b) => isPreferred(b) - isPreferred(a));
  let problem: Sourced<string> | undefined;
  for (const file of files.slice(0, apiFilesTriedMax)) {
    try {
      return { api: readApi(resolve(folder, file), folder), ...(problem && { problem }) };
    } catch (thrown) {
      if (!(thrown instanceof DspError)) throw thrown;
      // Report only a file that was meant to describe an API: it has a syntax error (the `cause`)
      // or exactly the usual name. That excludes files such as `openapitools.json`.
      const isApiDescription =
        hasApiName(file) &&
        (thrown.cause !== undefined || /(^|\/)(openapi|swagger)\.\w+$/i.test(file));
      if (isApiDescription) problem ??= { from: file, value: thrown.message };
    }
  }
  return problem ? { problem } : {};
}

/** Throws a usage error for a file that cannot be read or has no operations. */
export function readApi(path: string, folder: string): Api {
  const document = readDocument(path, folder);
  const operations = requiredOperationsOf(document);
  const { chosen, suitable, leftOut, edits } = selectOperations(operations, (operation) =>
    editsOf(document, operation),
  );
  const schemes = new Set<string>();
  const actions: GeneratedAction[] = [];
  // Generates one request, and collects the security schemes that it needs in `schemes`.
  const generateAction = (
    operation: ApiOperation,
    linked: LinkedValues,
    variant: ActionVariant = {},
  ): GeneratedAction => {
    for (const scheme of operation.security) schemes.add(scheme);
    const inQuery = operation.security
      .map((scheme) => credentialOf(document, scheme))
      .filter(({ location }) => location === 'query')
      .map(({ name, value }) => [name, value] as const);
    const takenNames = actions.map(({ name }) => name);
    return actionOf(document, operation, takenNames, new Map(inQuery), linked, variant);
  };
  // `linksOf` adds to `prepared` the requests that create the objects which the actions refer to.
  // POST actions collide: clients of one key compete for the same unique values.
  const { of: linkedValuesOf, prepared } = linksOf(document, suitable, generateAction);
  for (const operation of chosen) {
    const variants = edits.get(operation)?.map((edit) => ({ edit })) ?? [
      { collides: operation.method === 'post' },
    ];
    for (const variant of variants)
      actions.push(generateAction(operation, linkedValuesOf(operation), variant));
  }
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
