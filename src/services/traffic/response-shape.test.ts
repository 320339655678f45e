import { expect, test } from 'vitest';
import type { TrafficResponse } from './messages.ts';
import { htmlPage, httpRequest, httpResponse } from './requests.fixture.ts';
import { replyFrom, responseShapeOf } from './response-shape.ts';

const redirect = (location: string): TrafficResponse => httpResponse(302, undefined, { location });
const ok = (body: unknown): TrafficResponse => httpResponse(200, body);

test.each([
  [httpResponse(201, {}), ok({}), 'accepted 200'],
  [redirect('http://a/issues/4?x=1'), redirect('/issues/17'), 'accepted 302'],
  [redirect('/issues/4'), redirect('/login?next=1'), 'refused 302 to /login'],
  [redirect('/issues/4'), htmlPage('The name is taken'), 'refused 200'],
  [ok({ success: true }), ok({ success: false }), 'refused 200 with success: false'],
  [
    ok({ data: { add: { id: 1 } } }),
    ok({ data: { add: { errorCode: 'X' } } }),
    'refused 200 with errorCode',
  ],
  [ok({ data: {} }), ok({ errors: [{ message: 'deadlock' }] }), 'failed 200 with errors'],
  [ok({ errors: [] }), ok({ errors: [] }), 'accepted 200'],
  [ok({ status: 'failed', id: 1 }), ok({ status: 'failed', id: 2 }), 'accepted 200'],
  [htmlPage(''), htmlPage('Internal Error: SQL Error[HY000]'), 'failed 200 with an error page'],
  [htmlPage('Task: fix the fatal error'), htmlPage('Task: fix the fatal error'), 'accepted 200'],
  [ok({}), httpResponse(409), 'refused 409'],
  [ok({}), httpResponse(503), 'failed 503'],
])('a response is classified by the recorded one: %#', (recorded, live, expected) => {
  const request = httpRequest('POST /issues');
  const { outcome, status } = replyFrom(
    responseShapeOf(request, live),
    responseShapeOf(request, recorded),
  );
  expect(`${outcome} ${status}`).toBe(expected);
});
