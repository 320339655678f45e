/**
 * Finds the pairs of different requests that are worth a race. Each is tried before it is planned,
 * so a guess that the service refuses costs one request.
 *
 *     fields      two edits of one object through one endpoint, each with one field
 *     moved       another endpoint that updates the same table, aimed at this request's row
 *     recorded    two requests, close in time, that meet at a row or of which the later was refused
 *
 * Each search yields its best pair first, and is resumed if that turns out to be inconclusive.
 */
import { fieldEditsOf, sentNamesOf } from '../../traffic/field-edits.ts';
import { comparableName } from '../../traffic/field-values.ts';
import { movedEditsOf } from '../../traffic/moved-edits.ts';
import { changedNames, type DatabaseSchema } from '../footprint.ts';
import { isAcceptedInSurvey, type SurveyedRequest } from '../survey.ts';
import { type Candidates, isRefusedWrite, type StepPair } from './candidates.ts';
import { type Overlap, overlapsOf, rankOfEdits, type TableWriter } from './overlaps.ts';
import { reachesRow, rowBefore, tableWritesOf } from './row-writes.ts';
import { callOf, type TrafficCall, type TrafficPreparer } from './traffic-preparer.ts';

export type RequestPair = readonly [SurveyedRequest, SurveyedRequest];
export type PairSearch = AsyncGenerator<RequestPair, void>;

const editsTriedMax = 12;
const overlapsTriedMax = 3;

export class PairFinder {
  readonly #preparer: TrafficPreparer;
  readonly #candidates: Candidates;
  readonly #schema: DatabaseSchema;
  /** The edits of one field that have worked. They may also race other endpoints. */
  readonly #edits: SurveyedRequest[] = [];

  constructor(preparer: TrafficPreparer, candidates: Candidates, schema: DatabaseSchema) {
    this.#preparer = preparer;
    this.#candidates = candidates;
    this.#schema = schema;
  }

  async *fields(own: SurveyedRequest): PairSearch {
    const edits = await this.#workingEditsOf(own);
    this.#edits.push(...edits);
    const writers = edits.flatMap((edit) => this.#writersOf(edit));
    let open = writers.flatMap((later, index) =>
      writers.slice(0, index).flatMap((earlier) => {
        const rank = rankOfEdits(earlier.write, later.write, this.#schema);
        const pair: RequestPair = [earlier.request, later.request];
        return rank === undefined ? [] : [{ pair, rank }];
      }),
    );
    // Either edit of an inconclusive pair may be the cause, so unused ones come first.
    const used: SurveyedRequest[] = [];
    const usesOf = (pair: RequestPair): number => used.filter((each) => pair.includes(each)).length;
    while (open.length > 0) {
      open = open.toSorted((a, b) => a.rank - b.rank || usesOf(a.pair) - usesOf(b.pair));
      const { pair } = open.shift()!;
      used.push(...pair);
      yield pair;
    }
  }

  async #workingEditsOf(own: SurveyedRequest): Promise<SurveyedRequest[]> {
    const call = this.#preparer.callAt(own);
    // Of several updated rows, the object is the one whose columns the request names.
    const namedCount = ({ write: { rows, assigned }, sentNames }: TableWriter): number => {
      const columns = rows[0] ? Object.keys(rows[0].before) : [...assigned];
      return columns.filter((column) => sentNames.has(comparableName(column))).length;
    };
    const [main] = this.#writersOf(own).toSorted((a, b) => namedCount(b) - namedCount(a));
    const isEdit = /^(?:PUT|PATCH) /.test(own.action) || (main && namedCount(main) > 0);
    if (!isEdit) return [];

    const guesses = fieldEditsOf(call.request, {
      shown: call.step.shown,
      row: main?.write.rows[0]?.before ?? {},
      after: main?.write.rows[0]?.after ?? {},
      key: main ? this.#schema.tables[main.write.table]!.key : [],
      siblings: main ? this.#candidates.rowsOf(main.write.table) : [],
    });
    const working = new Map<string, SurveyedRequest>();
    let triedCount = 0;
    for (const { field, request } of guesses) {
      if (working.has(field)) continue;
      if (++triedCount > editsTriedMax) break;
      const edit = await this.#tryCall(own, { ...call, request });
      if (edit?.changesRows) working.set(field, { ...edit, id: `${own.id} {${field}}` });
    }
    return [...working.values()];
  }

  /** Call it after `fields`: a derived edit may change a column that no recorded request does. */
  overlaps(recorded: readonly SurveyedRequest[]): Overlap[] {
    return overlapsOf([...recorded, ...this.#edits].flatMap((each) => this.#writersOf(each)));
  }

  /** Takes the overlaps of two endpoints. Either may be the one that works on the other's row. */
  async *moved(overlaps: readonly Overlap[]): PairSearch {
    for (const { writers } of overlaps.slice(0, overlapsTriedMax))
      for (const [host, guest] of [writers, writers.toReversed()]) {
        const moved = await this.#move(guest, host);
        if (moved !== undefined) yield pairOf(host.request, moved);
      }
  }

  async #move(guest: TableWriter, host: TableWriter): Promise<SurveyedRequest | undefined> {
    const { table, rows } = host.write;
    const [target] = rows;
    if (target === undefined) return undefined;
    const guestCall = this.#preparer.callAt(guest.request);
    const hostCall = this.#preparer.callAt(host.request);
    const requests = movedEditsOf(
      { request: guestCall.request, row: rowBefore(guest.write, Object.keys(target.before)) },
      { request: hostCall.request, row: target.before },
      this.#schema.tables[table]!.key,
    );
    // The request may have the credentials of either, and each login renews only its own.
    const logins = [...new Set([...hostCall.logins, ...guestCall.logins])];
    for (const request of requests) {
      const call = { step: guestCall.step, request, base: hostCall.base, logins };
      const moved = await this.#tryCall(guest.request, call);
      const writes = moved ? tableWritesOf(moved.observed, this.#schema) : [];
      const write = writes.find((each) => each.table === table);
      // The other row may have the request's values already, which leaves nothing to lose.
      const hasLostEffect = write?.changed.size === 0 && guest.write.changed.size > 0;
      if (write && !hasLostEffect && reachesRow(write, target, this.#schema)) return moved;
    }
    return undefined;
  }

  /** Sends both from the data that the earlier met. `usualOf` gives the survey of an endpoint. */
  async *recorded(
    pairs: readonly StepPair[],
    usualOf: (endpoint: string) => SurveyedRequest,
  ): PairSearch {
    for (const [earlier, later] of pairs) {
      const [ofEarlier, ofLater] = [usualOf(earlier.endpoint), usualOf(later.endpoint)];
      // A refused request does not show what its success looks like.
      const { shape } = isRefusedWrite(later) ? this.#preparer.callAt(ofLater).step : later;
      const second = await this.#tryCall(ofLater, callOf({ ...later, shape, base: earlier.base }));
      if (!second?.changesRows) continue;
      const isSurveyed = this.#preparer.callAt(ofEarlier).step === earlier;
      const first = isSurveyed ? ofEarlier : await this.#tryCall(ofEarlier, callOf(earlier));
      if (first?.writes) yield pairOf(first, second);
    }
  }

  /** Sends the call. If it succeeds, it takes its waiting times from the survey of its endpoint. */
  async #tryCall(usual: SurveyedRequest, call: TrafficCall): Promise<SurveyedRequest | undefined> {
    const path = this.#preparer.register(call);
    const observed = await this.#preparer.probe(path);
    if (!isAcceptedInSurvey({ observed })) return undefined;
    const changesRows = changedNames(observed.rows, this.#schema).length > 0;
    return { ...usual, ...path, observed, changesRows, writes: changesRows };
  }

  #writersOf(request: SurveyedRequest): TableWriter[] {
    const sentNames = sentNamesOf(this.#preparer.callAt(request).request);
    const writes = tableWritesOf(request.observed, this.#schema);
    return writes.map((write) => ({ request, write, sentNames }));
  }
}

/** Neither the names nor their order may depend on the recording. */
function pairOf(one: SurveyedRequest, other: SurveyedRequest): RequestPair {
  const [first, second] = one.action <= other.action ? [one, other] : [other, one];
  return [
    { ...first, id: first.action },
    { ...second, id: second.action },
  ];
}
