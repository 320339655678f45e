/**
 * Finds the pairs of different requests that are worth a race. Each is tried before it is planned,
 * so a guess that the service refuses costs one request.
 *
 *     fields      two edits of one object through one endpoint, each with one field
 *     moved       another endpoint that updates the same table, aimed at this request's row
 *     neighbours  two recorded requests, close in time, that meet at a row
 */
import { bareName } from '../../../checkers/explore/names.ts';
import type { Observation, RowChange } from '../../core/model/explore.ts';
import { fieldEditsOf } from '../../traffic/field-edits.ts';
import { isJsonRecord, type JsonObject, jsonOfBody } from '../../traffic/json-body.ts';
import { movedEditsOf } from '../../traffic/moved-edits.ts';
import { changedNames, type DatabaseSchema, statementAccess } from '../footprint.ts';
import type { PlannedSubject } from '../subjects.ts';
import { isAcceptedInSurvey, type SurveyedRequest } from '../survey.ts';
import { pairNameOf, type StepPair } from './candidates.ts';
import { isUpdate, rowIdOf } from './rows.ts';
import { callOf, type TrafficCall, type TrafficPreparer } from './traffic-preparer.ts';

type Update = Required<RowChange>;

/** Two endpoints that update one table. */
export interface SharedTable {
  readonly host: SurveyedRequest;
  readonly guest: SurveyedRequest;
  readonly table: string;
  /** Lower is likelier to lose an update. */
  readonly rank: number;
}

export const overlapRanks = { writesBack: 0, sameColumn: 1, apart: 2 } as const;

const editsTriedMax = 6;

export class PairFinder {
  readonly #preparer: TrafficPreparer;
  readonly #schema: DatabaseSchema;

  constructor(preparer: TrafficPreparer, schema: DatabaseSchema) {
    this.#preparer = preparer;
    this.#schema = schema;
  }

  async fields(own: SurveyedRequest): Promise<PlannedSubject | undefined> {
    const call = this.#preparer.callAt(own);
    const { shown } = call.step;
    const updates = own.observed.rows.filter(isUpdate);
    const sent = call.request.body.toString();
    // Of several updated rows, the object is the one whose columns the request names.
    const namedCount = ({ before }: Update): number =>
      Object.keys(before).filter((column) => sent.includes(column)).length;
    const [updated] = updates.toSorted((a, b) => namedCount(b) - namedCount(a));
    const isEdit = /^(?:PUT|PATCH) /.test(own.action) || (updated && namedCount(updated) > 0);
    if (!isEdit) return undefined;

    const working: SurveyedRequest[] = [];
    const edits = fieldEditsOf(call.request, { shown, row: updated?.before ?? {} });
    for (const { field, request } of edits.slice(0, editsTriedMax)) {
      const edit = await this.#tryCall(own, { ...call, request }, `${own.id} {${field}}`);
      if (edit === undefined) continue;
      const other = working.find((each) => this.#areSeparateEdits(each, edit));
      if (other) return { id: `${own.id}+fields`, requests: [other, edit], isDuplicate: false };
      working.push(edit);
    }
    return undefined;
  }

  /** They update the same row, and each changes something that the other leaves alone. */
  #areSeparateEdits(one: SurveyedRequest, other: SurveyedRequest): boolean {
    const { tables } = this.#schema;
    return this.#updatesOf(one.observed).some((row) => {
      const id = rowIdOf(row, tables);
      const same = this.#updatesOf(other.observed).find((each) => rowIdOf(each, tables) === id);
      if (same === undefined) return false;
      const [ofOne, ofOther] = [changedPartsOf(row), changedPartsOf(same)];
      return !ofOne.isSubsetOf(ofOther) && !ofOther.isSubsetOf(ofOne);
    });
  }

  /** Each two of the requests that update a table, the likeliest to lose an update first. */
  sharedTables(requests: readonly SurveyedRequest[]): SharedTable[] {
    const all = requests.flatMap((host, index) =>
      requests.slice(index + 1).flatMap((guest) => {
        const tablesOf = ({ observed }: SurveyedRequest): Set<string> =>
          new Set(this.#updatesOf(observed).map(({ table }) => table));
        const shared = Array.from(tablesOf(host).intersection(tablesOf(guest)), (table) => {
          const rank = Math.min(
            this.#overlap(host, guest, table),
            this.#overlap(guest, host, table),
          );
          return { host, guest, table, rank };
        });
        return shared.toSorted((a, b) => a.rank - b.rank).slice(0, 1);
      }),
    );
    return all.toSorted((a, b) => a.rank - b.rank);
  }

  /** Whether `writer` assigns a column that `other` changes, and whether it means to. */
  #overlap(writer: SurveyedRequest, other: SurveyedRequest, table: string): number {
    const changedBy = ({ observed }: SurveyedRequest): Set<string> => {
      const rows = observed.rows.filter((row) => row.table === table && isUpdate(row));
      return new Set(changedNames(rows, this.#schema).map(bareName));
    };
    const assigned = writer.observed.statements
      .map(statementAccess)
      .filter(({ writes }) => writes.some((name) => bareName(name) === bareName(table)))
      .flatMap(({ assigns = [] }) => assigns.map(bareName));
    const [own, foreign] = [changedBy(writer), changedBy(other)];
    if (assigned.some((column) => foreign.has(column) && !own.has(column)))
      return overlapRanks.writesBack;
    return own.isDisjointFrom(foreign) ? overlapRanks.apart : overlapRanks.sameColumn;
  }

  /** Either endpoint may be the one that works on the other's row. */
  async moved({ host, guest, table }: SharedTable): Promise<PlannedSubject | undefined> {
    return (await this.#move(guest, host, table)) ?? this.#move(host, guest, table);
  }

  async #move(
    guest: SurveyedRequest,
    host: SurveyedRequest,
    table: string,
  ): Promise<PlannedSubject | undefined> {
    const { tables } = this.#schema;
    const [guestCall, hostCall] = [this.#preparer.callAt(guest), this.#preparer.callAt(host)];
    const rowOf = ({ observed }: SurveyedRequest): Update =>
      this.#updatesOf(observed).find((row) => row.table === table)!;
    const target = rowIdOf(rowOf(host), tables);
    const requests = movedEditsOf(
      { request: guestCall.request, row: rowOf(guest).before },
      { request: hostCall.request, row: rowOf(host).before },
      tables[table]!.key,
    );
    // The request may have the credentials of either, and each login renews only its own.
    const logins = [...new Set([...hostCall.logins, ...guestCall.logins])];
    for (const request of requests) {
      const call = { step: guestCall.step, request, base: hostCall.base, logins };
      const moved = await this.#tryCall(guest, call);
      const updates = moved === undefined ? [] : this.#updatesOf(moved.observed);
      if (updates.some((row) => rowIdOf(row, tables) === target)) return pairOf(host, moved!);
    }
    return undefined;
  }

  /** `usualOf` gives the survey of an endpoint, if it could be surveyed. */
  async neighbours(
    pairs: readonly StepPair[],
    usualOf: (endpoint: string) => SurveyedRequest | undefined,
  ): Promise<PlannedSubject | undefined> {
    for (const [earlier, later] of pairs) {
      const [ofEarlier, ofLater] = [usualOf(earlier.endpoint), usualOf(later.endpoint)];
      if (ofEarlier === undefined || ofLater === undefined) return undefined;
      const second = await this.#tryCall(ofLater, { ...callOf(later), base: earlier.base });
      if (second === undefined) continue;
      const isSurveyed = this.#preparer.callAt(ofEarlier).step === earlier;
      const first = isSurveyed ? ofEarlier : await this.#tryCall(ofEarlier, callOf(earlier));
      if (first !== undefined) return pairOf(first, second);
    }
    return undefined;
  }

  /** Sends the call. If it works, it takes its waiting times from the survey of its endpoint. */
  async #tryCall(
    usual: SurveyedRequest,
    call: TrafficCall,
    id = usual.id,
  ): Promise<SurveyedRequest | undefined> {
    const path = this.#preparer.register(call);
    const observed = await this.#preparer.probe(path);
    const works =
      isAcceptedInSurvey({ observed }) && changedNames(observed.rows, this.#schema).length > 0;
    return works ? { ...usual, ...path, id, observed, changesRows: true, writes: true } : undefined;
  }

  #updatesOf({ rows }: Observation): Update[] {
    return rows.filter(isUpdate).filter((row) => changedNames([row], this.#schema).length > 0);
  }
}

/** The order of the names must not depend on that of the recording. */
function pairOf(one: SurveyedRequest, other: SurveyedRequest): PlannedSubject {
  const requests = one.id <= other.id ? [one, other] : [other, one];
  return { id: pairNameOf(one.id, other.id), requests, isDuplicate: false };
}

/** The changed columns. One that holds a JSON object counts as its changed keys. */
function changedPartsOf({ before, after }: Update): Set<string> {
  const partsOf = (from: unknown, to: unknown, name: string): string[] => {
    if (JSON.stringify(from) === JSON.stringify(to)) return [];
    const [fromObject, toObject] = [objectIn(from), objectIn(to)];
    if (toObject === undefined) return [name];
    const keys = Object.keys({ ...fromObject, ...toObject });
    return keys.flatMap((key) => partsOf(fromObject?.[key], toObject[key], `${name}.${key}`));
  };
  return new Set(partsOf(before, after, ''));
}

const objectIn = (value: unknown): JsonObject | undefined => {
  const parsed = typeof value === 'string' ? jsonOfBody(Buffer.from(value)) : value;
  return isJsonRecord(parsed) ? parsed : undefined;
};
