/**
 * Renews the cookies and tokens of a recorded request. A session that is kept outside the databases
 * ends with a restart or with the recording's logout, and a token expires. Sending again the
 * requests that gave them brings new ones.
 */
import {
  type Correlated,
  ValueCorrelation,
  type ValuedExchange,
} from '../../traffic/correlation.ts';
import type { NoResponse, TrafficRequest, TrafficResponse } from '../../traffic/messages.ts';
import { isCredentialName } from '../../traffic/nouns.ts';
import { isNumericId, valuesInResponse } from '../../traffic/response-values.ts';
import { slotsOf } from '../../traffic/slots.ts';

/** A request as it was sent, with the credentials that it got. */
export interface LoginStep extends ValuedExchange {
  readonly index: number;
}

/** The request whose response had a value. */
export interface ValueOrigin {
  readonly index: number;
  /** The requests to repeat for a new value, if it is a credential. */
  readonly logins: readonly LoginStep[];
}

/** A long chain starts with the login's page and form, and ends with the page of the last form. */
const chainLengthMax = { start: 3, end: 2 };
const loginBytesMax = 16_384;

/** The requests that gave the credentials in this one, in their order. */
export function loginsOf({ uses }: Correlated<ValueOrigin>): LoginStep[] {
  const steps = uses
    .filter(({ binding }) => isCredentialName(binding.live.at))
    .flatMap(({ binding }) => binding.source.logins);
  const all = [...new Set(steps)].toSorted((a, b) => a.index - b.index);
  const { start, end } = chainLengthMax;
  return all.length > start + end ? [...all.slice(0, start), ...all.slice(-end)] : all;
}

/** Adds a request to the chain if it gives credentials, and is safe to send again. */
export function withLogin(
  logins: readonly LoginStep[],
  { index, request, values }: LoginStep,
  isRead: boolean,
): readonly LoginStep[] {
  const credentials = values.filter(({ at, value }) => isCredentialName(at) && !isNumericId(value));
  if (credentials.length === 0 || request.body.length > loginBytesMax) return logins;
  const isLogin =
    /log.?[io]n|sign.?in|session|token|auth(?!or)/i.test(request.target) ||
    slotsOf(request).some(({ name, part }) => part === 'field' && /pass|pwd/i.test(name));
  return isRead || isLogin ? [...logins, { index, request, values: credentials }] : logins;
}

/** Sends the logins again, and returns the request with the credentials that they give now. */
export async function withRenewedLogin(
  request: TrafficRequest,
  logins: readonly LoginStep[],
  send: (request: TrafficRequest) => Promise<TrafficResponse | NoResponse>,
): Promise<TrafficRequest> {
  const correlation = new ValueCorrelation<undefined>();
  for (const login of logins) {
    const sent = correlation.apply(login.request).request;
    const response = await send(sent);
    if (typeof response === 'string') continue;
    const live = { request: sent, values: valuesInResponse(sent.target, response) };
    correlation.learn(login, live, undefined, false);
  }
  return correlation.apply(request).request;
}
