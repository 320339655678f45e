// The lines that dsp prints for the violations of the correct services, always the first of its
// alternatives. The broken services get the same ones.

import type { EffectIntents } from 'dsp-harness';

export const declarations: Readonly<Record<string, EffectIntents>> = {
  checkout: { 'provider POST /v1/track': 'optional', payment_attempts: 'at-least-once' },
  clinic: { 'appointments.confirmation_sent_at': 'optional', mail: 'optional' },
  helpdesk: {
    'provider POST /v1/chat.postMessage': ['optional', 'at-least-once'],
    suggested_tags: 'optional',
    user_presence: 'optional',
  },
  shipping: { 'provider POST /v1/estimates': 'optional' },
  wallet: { audit_log: 'optional', idempotency_keys: 'optional' },
};
