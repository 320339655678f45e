/**
 * Repeats a recorded request. The same bytes are often refused as a duplicate, long before a quota
 * is used up. So further series change the values that the request stores in a new row. The schema
 * does not say which of them must be unique and which name the quota's owner, so several are tried.
 */
import type { RowChange } from '../../../core/model/explore.ts';
import type { TrafficRequest } from '../../traffic/messages.ts';
import { mapSlots, type RequestSlot, slotsOf } from '../../traffic/slots.ts';
import type { ExploreContext } from '../context.ts';
import type { DatabaseSchema } from '../footprint.ts';
import type { SurveyedRequest } from '../survey.ts';
import type { TrafficPreparer } from '../traffic/traffic-preparer.ts';
import type { RequestSeries, SeriesChoice } from './series.ts';

/** How many values are also changed by themselves. */
const singleSlotsMax = 3;
const integer = /^\d+$/;
const hexId = /^[\da-f-]{24,}$/i;
/** Times, decimals and flags would become invalid, and are rarely unique. */
const fixedForm = /^(?:\d{4}-\d\d-\d\d.*|-?\d+\.\d+|-\d+|true|false)$/;

export function seriesOfTraffic(
  surveyed: SurveyedRequest,
  { state, instances, boundMs }: ExploreContext,
  preparer: TrafficPreparer,
): SeriesChoice {
  const call = preparer.callAt(surveyed);
  const seriesWith = ({ slots, isIdentity }: Variation): RequestSeries => ({
    suffix: 'at-quota',
    // A duplicate has raced at a quota of one, unless its id kept it from getting that far.
    quotaMin: isIdentity ? 1 : 2,
    isOneClient: true,
    open(length, work) {
      const paths = Array.from({ length: slots.length === 0 ? 1 : length }, (_, position) =>
        preparer.register({ ...call, request: variedRequest(call.request, slots, position) }),
      );
      const setup = { paths, readers: [], fillsCaches: false, quietMs: 0, work: surveyed.work };
      return preparer.withPreparedRequests(setup, ({ participants: { actors } }) =>
        work({
          length,
          reach: async (position) => actors[position % actors.length]!.action,
          complete: (action) => action.send(boundMs, instances[0]),
        }),
      );
    },
  });
  return {
    plain: seriesWith({ slots: [], isIdentity: false }),
    varied: variationsOf(call.request, surveyed.observed.rows, state.tables).map(seriesWith),
  };
}

interface Variation {
  readonly slots: readonly RequestSlot[];
  /** The slots are the request's own id: a primary key or an idempotency key. */
  readonly isIdentity: boolean;
}

/** The sets of values to change, the likeliest to be needed first. */
export function variationsOf(
  request: TrafficRequest,
  rows: readonly RowChange[],
  tables: DatabaseSchema['tables'],
): Variation[] {
  const cells = rows.flatMap(({ table, before, after = {} }) =>
    Object.entries(before ? {} : after).map(([column, value]) => ({
      column,
      value: String(value),
      isKey: tables[table]?.key.join() === column,
      isReference: Object.hasOwn(tables[table]?.references ?? {}, column),
      isGenerated: tables[table]?.generated.includes(column),
    })),
  );
  const cellsOf = ({ name, value }: RequestSlot): typeof cells => {
    const equal = cells.filter((cell) => cell.value === value && !cell.isGenerated);
    const named = equal.filter(({ column }) => column === name);
    return named.length > 0 ? named : equal;
  };
  const slots = slotsOf(request);
  const stored = slots
    .filter(({ part, value }) => (part === 'field' || part === 'path') && !fixedForm.test(value))
    .filter((slot) => cellsOf(slot).some(({ isReference }) => !isReference));
  const ids = slots.filter(
    (slot) =>
      /idempotency/i.test(slot.name) ||
      (stored.includes(slot) && cellsOf(slot).some(({ isKey }) => isKey)),
  );
  const others = stored.filter((slot) => !ids.includes(slot));
  const strings = others.filter(({ value }) => !integer.test(value));
  const singles = [...new Set([...strings, ...others])].slice(0, singleSlotsMax);
  const additions = [
    [],
    ...singles.map((slot) => [slot]),
    ...(strings.length > 1 ? [strings] : []),
  ];
  return additions
    .map((added) => ({ slots: ids.concat(added), isIdentity: added.length === 0 }))
    .filter((variation) => variation.slots.length > 0);
}

/** The request for this position of a series. The first is the recorded one. */
export function variedRequest(
  request: TrafficRequest,
  slots: readonly RequestSlot[],
  position: number,
): TrafficRequest {
  if (position === 0) return request;
  return mapSlots(request, ({ name, value }) => {
    const isVaried = slots.some((slot) => slot.name === name && slot.value === value);
    return isVaried ? variedValue(value, position) : value;
  });
}

/** Keeps the form of a number, a UUID or a mail address. */
function variedValue(value: string, position: number): string {
  if (integer.test(value)) return String(BigInt(value) + BigInt(position));
  if (hexId.test(value)) return value.slice(0, -6) + String(position).padStart(6, 'd');
  return value.replace(/(?=@)|$/, `q${position}`);
}
