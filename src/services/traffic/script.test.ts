import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RequestsFile } from '../../core/model/traffic.ts';
import { ValueCorrelation } from './correlation.ts';
import { headerOf, type TrafficRequest, type TrafficResponse } from './messages.ts';
import { bodyText, httpRequest, httpResponse } from './requests.fixture.ts';
import { valuesInResponse } from './response-values.ts';
import { ScriptJournal } from './script-journal.ts';
import { requestWithSecrets, scriptsOf } from './script.ts';

const bearer = { authorization: 'Bearer liveToken123' };
const exchanges: [TrafficRequest, TrafficResponse][] = [
  [
    httpRequest('POST /login', { user: 'ann', password: 'hunter', repeated: 'hunter' }),
    httpResponse(200, { token: 'liveToken123' }),
  ],
  [httpRequest('GET /news', undefined, bearer), httpResponse(200, [])],
  [
    httpRequest('POST /tags', { name: 'red' }, { authorization: `Basic ${btoa('bob:bobs word')}` }),
    httpResponse(201, {}),
  ],
  [httpRequest('POST /notes', { title: 'a' }, bearer), httpResponse(201, { id: 7 })],
  [httpRequest('PUT /notes/7', { title: 'b' }, bearer), httpResponse(200, {})],
  [httpRequest('DELETE /notes/7', undefined, bearer), httpResponse(204)],
];

function journalled(): Promise<RequestsFile> {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-script-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const journal = new ScriptJournal(join(folder, 'steps.jsonl'));
  const correlation = new ValueCorrelation<{ index: number }>();
  for (const [index, [request, response]] of exchanges.entries()) {
    const { uses } = correlation.apply(request);
    const isWrite = request.method !== 'GET';
    const needs = uses.map(({ binding }) => binding.source.index);
    const endpoint = `${request.method} ${request.target}`;
    journal.add({
      index,
      endpoint,
      request,
      uses,
      needs,
      isWrite,
      shape: { status: response.status },
    });
    const exchange = { request, values: valuesInResponse(request.target, response) };
    correlation.learn(exchange, exchange, { index }, isWrite);
  }
  journal.setPlan(new Map([['edit', [4]]]), []);
  return journal.toFile();
}

test('the requests of a regression test have no secret', async () => {
  const file = await journalled();
  expect(JSON.stringify(file)).not.toMatch(
    new RegExp(`hunter|liveToken123|${btoa('bob:bobs word')}`),
  );
  expect(Object.keys(file.secrets)).toEqual(['DSP_SECRET_PASSWORD_1', 'DSP_SECRET_PASSWORD_2']);
});

test('a subject gets the steps that it needs, and as a fallback all earlier writes', async () => {
  const [few, all] = scriptsOf(await journalled(), 'edit');
  expect(few!.steps.map(({ endpoint }) => endpoint)).toEqual([
    'POST /login',
    'POST /notes',
    'PUT /notes/7',
  ]);
  expect(Object.keys(few!.secrets)).toEqual(['DSP_SECRET_PASSWORD_1']);
  expect(all!.steps).toHaveLength(4);
  expect(scriptsOf(await journalled(), 'constructor')).toEqual([]);
});

test('a variable restores a password, and the response to the login gives the token', async () => {
  const { steps, secrets } = scriptsOf(await journalled(), 'edit')[0]!;
  const [login, , edit] = steps.map((step) =>
    requestWithSecrets(step, secrets, { DSP_SECRET_PASSWORD_1: 'hunter' }),
  );
  expect(bodyText(login!)).toBe(bodyText(exchanges[0]![0]));

  const correlation = new ValueCorrelation<undefined>();
  const values = valuesInResponse('/login', httpResponse(200, { token: 'todaysToken9' }));
  correlation.learn(
    { request: login!, values: steps[0]!.gives! },
    { request: login!, values },
    undefined,
    true,
  );
  expect(headerOf(correlation.apply(edit!).request, 'authorization')).toBe('Bearer todaysToken9');
});
