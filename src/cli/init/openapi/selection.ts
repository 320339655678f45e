/** Chooses the operations of an API that are worth being actions. */
import type { ApiOperation, Parameter } from './operations.ts';

export interface Selection<Edit = unknown> {
  /** In the order of the file. */
  readonly chosen: readonly ApiOperation[];
  /** All operations that could be actions, including those beyond the limit. */
  readonly suitable: readonly ApiOperation[];
  /** The chosen updates that become one action for each of their edits. */
  readonly edits: ReadonlyMap<ApiOperation, readonly Edit[]>;
  /** The others, by the reason for leaving them out. */
  readonly leftOut: ReadonlyMap<string, readonly ApiOperation[]>;
}

/** The most actions. With more, each is rare in a short run, and the file is too long to review. */
const actionsMax = 12;
/** The most writes, unless there are too few reads to fill the rest. */
const writesMax = 8;
const readsMin = 2;

/** The most updates that become edits of single fields, so that other writes have room. */
const editedMax = 2;

/**
 * Takes the edits of single fields, then the other writes that are most likely to race, then reads,
 * first those of the written resources.
 */
export function selectOperations<Edit>(
  operations: readonly ApiOperation[],
  editsOf: (operation: ApiOperation) => readonly Edit[],
): Selection<Edit> {
  const suitable = operations.filter((operation) => exclusionReason(operation) === undefined);
  const edits = new Map(
    suitable
      .toSorted((a, b) => editRankOf(b, suitable) - editRankOf(a, suitable))
      .values()
      .map((operation) => [operation, editsOf(operation)] as const)
      .filter(([, { length }]) => length > 0)
      .take(editedMax),
  );
  // An edited operation becomes several actions.
  const extraActions = [...edits.values()].flat().length - edits.size;
  const reads = suitable.filter(({ method }) => method === 'get');
  const otherWrites = suitable
    .filter((operation) => operation.method !== 'get' && !edits.has(operation))
    .toSorted((a, b) => rankOf(b) - rankOf(a));
  const room = actionsMax - extraActions;
  const writes = [...edits.keys(), ...otherWrites].slice(
    0,
    Math.max(Math.min(writesMax, room - readsMin), room - reads.length),
  );
  const writtenResources = new Set(writes.map(resourceOf));
  const isRelated = (read: ApiOperation): number => Number(writtenResources.has(resourceOf(read)));
  const ranked = [...writes, ...reads.toSorted((a, b) => isRelated(b) - isRelated(a))];
  const chosen = new Set(ranked.slice(0, room));
  return {
    chosen: operations.filter((operation) => chosen.has(operation)),
    suitable,
    edits,
    leftOut: Map.groupBy(
      operations.filter((operation) => !chosen.has(operation)),
      (operation) =>
        exclusionReason(operation) ?? `more than ${actionsMax} actions; writes come first`,
    ),
  };
}

/** `Idempotency-Key`, `X-Idempotency-Key`, `idempotencyKey`; not a flag such as `idempotent`. */
export const isIdempotencyKey = (name: string): boolean =>
  /^(x[-_]?)?idempoten(cy|ce|t)[-_]?(key|token|id)$/i.test(name);

/** Whether the parameter takes an idempotency key. */
export const carriesIdempotencyKey = ({ name, location }: Parameter): boolean =>
  (location === 'header' || location === 'query') && isIdempotencyKey(name);

/** Ranks writes by how likely they race: with an idempotency key, as a POST, or on one object. */
const rankOf = ({ method, path, parameters }: ApiOperation): number =>
  Number(method === 'post') +
  Number(/\/[{:]/.test(path)) +
  3 * Number(parameters.some(carriesIdempotencyKey));

/** Prefers an object that `prepare` can create, then one with few parents, then a PATCH. */
function editRankOf({ method, path }: ApiOperation, all: readonly ApiOperation[]): number {
  const collection = path.replace(/\/[{:][^/]*\/?$/, '');
  const hasCreator =
    collection !== path &&
    all.some((each) => each.method === 'post' && each.path.replace(/\/$/, '') === collection);
  const parameters = path.match(/\/[{:]/g)?.length ?? 0;
  return 10 * Number(hasCreator) - 2 * parameters + Number(method === 'patch');
}

/** The segments of the path, without parameters and without `/api/v1`. */
const segmentsOf = ({ path }: ApiOperation): string[] =>
  path.split('/').filter((segment) => !/^(|api|rest|v[\d.]+|\{.*\})$/i.test(segment));

const resourceOf = (operation: ApiOperation): string => segmentsOf(operation)[0] ?? '';

/** Path segments of endpoints for operators, such as `health`, `_status` or `metrics.json`. */
const operational =
  /^[_.]*(health\w*|health-check|ready|readyz|readiness|live|livez|liveness|ping|status|metrics|version|info|actuator|debug|docs|api-docs|swagger|openapi|well-known|shutdown|reset)(\.\w+|-ui)?$/i;
const aboutLogin =
  /\b(log ?(in|out|on|off)|sign ?(in|out|up)|auth|authenticate|authentication|oauth2?|sso|token|password|otp|mfa|2fa)\b/;

/** Splits a name into lower-case words: `getHTTPStatus` gives `get`, `http`, `status`. */
export const identifierWords = (text: string): string[] =>
  text
    .replaceAll(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z]{2})/g, ' ')
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter((word) => word !== '');

/** Why the operation is unsuitable as an action; undefined if it is suitable. */
function exclusionReason(operation: ApiOperation): string | undefined {
  const { method, path, body, isDeprecated, isStream } = operation;
  const segments = segmentsOf(operation);
  const isRoot = method === 'get' && path === '/';
  if (
    isRoot ||
    /^(reload|restart|shutdown)$/i.test(segments.at(-1) ?? '') ||
    operational.test(segments[0] ?? '') ||
    segments.some((segment) => /^health/i.test(segment) && operational.test(segment))
  )
    return 'health checks and the like';
  if (aboutLogin.test(identifierWords(segments.join(' ')).join(' '))) return 'logins and the like';
  if (method === 'delete' || /^(delete|purge)$/i.test(segments.at(-1) ?? ''))
    return 'they would delete what the other actions use';
  if (isDeprecated) return 'deprecated';
  return isStream || body?.kind === 'other' ? 'uploads, streams and other formats' : undefined;
}
