/**
 * Aims a recorded request at the object of another. Each test has its own objects, so a recording
 * rarely has two endpoints that update the same row.
 *
 * The results are guesses. The caller sends each, until one updates that row.
 */
import { type JsonObject, scalarText } from './json-body.ts';
import type { TrafficRequest } from './messages.ts';
import { isCredentialName, isIdName } from './nouns.ts';
import { isNumericId } from './response-values.ts';
import { mapSlots, slotsOf } from './slots.ts';

/** A request that has updated a row. */
export interface RowUpdate {
  readonly request: TrafficRequest;
  /** As it was before. */
  readonly row: JsonObject;
}

/** `key` lists the columns of the table's primary key. The likeliest to work come first. */
export function movedEditsOf(
  guest: RowUpdate,
  host: RowUpdate,
  key: readonly string[],
): TrafficRequest[] {
  const byValues = withValuesOf(host.row, guest, key);
  const aimed = [withPathOf(host.request, guest.request, byValues), byValues];
  const all = [...aimed.map((request) => withLoginOf(host.request, request)), ...aimed];
  const byContent = all.map((request): [string, TrafficRequest] => [
    JSON.stringify([request.target, request.headers, request.body.toString('latin1')]),
    request,
  ]);
  return [...new Map(byContent).values()];
}

/** Replaces the values of the guest's row with those of the same columns in the host's row. */
function withValuesOf(
  hostRow: JsonObject,
  guest: RowUpdate,
  key: readonly string[],
): TrafficRequest {
  const replacements = new Map<string, string>();
  // The key goes last, and so wins where a small number is in several columns.
  for (const column of [...Object.keys(guest.row), ...key]) {
    const from = scalarText(guest.row[column]);
    const to = scalarText(hostRow[column]);
    const isDistinctive = !isNumericId(from ?? '') || isIdName(column) || key.includes(column);
    if (from && to && isDistinctive) replacements.set(from, to);
  }
  return mapSlots(guest.request, ({ value, name, part }) => {
    const mayNameRow =
      part === 'path' || (part === 'field' && (isIdName(name) || !isNumericId(value)));
    return (mayNameRow ? replacements.get(value) : undefined) ?? value;
  });
}

/**
 * Takes the host's path for as long as the two paths are alike, which also moves the request to the
 * host's project or owner. Segments that differ count as values if the paths agree after them.
 */
function withPathOf(
  host: TrafficRequest,
  guest: TrafficRequest,
  aimed: TrafficRequest,
): TrafficRequest {
  const segmentsOf = ({ target }: TrafficRequest): string[] => target.split('?')[0]!.split('/');
  const [ofHost, ofGuest, result] = [segmentsOf(host), segmentsOf(guest), segmentsOf(aimed)];
  const wasReplaced = (index: number): boolean => ofGuest[index] !== result[index];
  const isAlike = (index: number): boolean =>
    index < ofHost.length &&
    (ofHost[index] === ofGuest[index] ||
      wasReplaced(index) ||
      (/\d/.test(ofHost[index]!) && /\d/.test(ofGuest[index]!)));
  // Paths that begin with different words share nothing, even if both end with the row's name.
  const isRooted = isAlike(1);
  const sharedCount = isRooted ? ofGuest.findLastIndex((_, index) => isAlike(index)) + 1 : 0;
  const path = result.map((segment, index) => (index < sharedCount ? ofHost[index]! : segment));
  return { ...aimed, target: aimed.target.replace(/^[^?]*/, () => path.join('/')) };
}

/** The host's user may edit the host's object. A form's token belongs to the same session. */
function withLoginOf(host: TrafficRequest, request: TrafficRequest): TrafficRequest {
  const tokens = new Map(
    slotsOf(host)
      .filter(({ name, part }) => part === 'field' && isCredentialName(name))
      .map(({ name, value }) => [name, value]),
  );
  const withTokens = mapSlots(request, ({ name, value, part }) =>
    part === 'field' ? (tokens.get(name) ?? value) : value,
  );
  const headers = [
    ...request.headers.filter(([name]) => !isCredentialName(name)),
    ...host.headers.filter(([name]) => isCredentialName(name)),
  ];
  const isSameLogin = request.headers.every(
    ([name, value]) => !isCredentialName(name) || host.headers.some((each) => each[1] === value),
  );
  const hasLogin = request.headers.some(([name]) => isCredentialName(name));
  return isSameLogin && hasLogin ? withTokens : { ...withTokens, headers };
}
