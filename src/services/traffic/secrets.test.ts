import { expect, test } from 'vitest';
import { redactionScope, redactor } from '../../redaction/current.ts';
import { bodyText, httpRequest, httpResponse } from './requests.fixture.ts';
import { requestWithSecrets, secretVariablesOf } from './script.ts';
import { SecretSubstitutes } from './secret-substitutes.ts';
import { learnClientSecrets, learnTrafficSecrets } from './secrets.ts';
import { mapSlots } from './slots.ts';

test('learns the tokens of a request and its response, but not their ids', () => {
  using _ = redactionScope();
  learnTrafficSecrets(
    httpRequest('POST /login', {}, { 'x-functions-key': 'hidden1a', 'idempotency-key': 'shown1a' }),
    httpResponse(
      200,
      { token: 'hidden2a', id: 'shown2a' },
      { 'set-cookie': 'sid=hidden3a; Path=/' },
    ),
  );
  expect(redactor().text('hidden1a hidden2a hidden3a shown1a shown2a')).toBe(
    '[secret-1] [secret-2] [secret-3] shown1a shown2a',
  );
});

test.each([
  { query: 'mutation { login(name: "ann", password: "hunter22") { id } }' },
  { settings: '{"password":"hunter22"}' },
  { credentials: [{ type: 'password', value: 'hunter22' }] },
  '<login><password>hunter22</password></login>',
])('replaces only the secret in %j, and a variable restores it', (body) => {
  using _ = redactionScope();
  const request = httpRequest('POST /login', body);
  learnClientSecrets(request);
  const substitutes = new SecretSubstitutes();
  const cleaned = bodyText(substitutes.inRequest(request));
  expect(cleaned).toBe(bodyText(request).replace('hunter22', 'Made-up!1.xQ7'));

  const step = { ...request, endpoint: 'login', body: cleaned, response: { status: 200 } };
  const [variable] = secretVariablesOf(step, substitutes.byVariable);
  expect(requestWithSecrets(step, substitutes.byVariable, { [variable!]: 'hunter22' })).toEqual(
    request,
  );
});

test('keeps the name of a field that a password equals', () => {
  using _ = redactionScope();
  const request = httpRequest('POST /users', { password1: 'password1' });
  learnClientSecrets(request);
  const substitutes = new SecretSubstitutes();
  const cleaned = substitutes.inRequest(mapSlots(request, (slot) => substitutes.inSlot(slot)));
  expect(bodyText(cleaned)).toBe('{"password1":"Made-up!1.xQ7"}');
});
