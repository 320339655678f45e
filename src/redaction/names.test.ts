import { describe, expect, test } from 'vitest';
import { SecretNames } from './names.ts';
import { Redactor } from './redactor.ts';

const list = (names: string): string[] => names.match(/\S+/g) ?? [];

/** By application: always secret | secret if the value looks random | readable. */
const columns = {
  Devise: `encrypted_password reset_password_token password_salt otp_secret otp_backup_codes
      encrypted_otp_secret_iv
    | confirmation_token unlock_token otp_required_for_login
    | reset_password_sent_at sign_in_count current_sign_in_ip`,
  Django: `password session_key | session_data csrfmiddlewaretoken
    | auth_user auth_permission last_login expire_date is_superuser codename`,
  Gitea: `passwd secret last_used_passcode client_secret
    | salt scratch_salt scratch_hash token_hash token_salt token_last_eight must_change_password
    | passwd_hash_algo key_id login_source created_unix`,
  Keycloak: `SECRET_DATA CREDENTIAL_DATA | SALT REGISTRATION_TOKEN
    | PASSWORD_POLICY OTP_POLICY_TYPE OTP_POLICY_ALG OTP_POLICY_COUNTER OTP_POLICY_DIGITS
      OTP_POLICY_WINDOW ACCESS_TOKEN_LIFESPAN RESET_PASSWORD_ALLOWED HASH_ITERATIONS`,
  Vendure: `passwordHash passwordResetToken | verificationToken identifierChangeToken
    | authentication_method authenticationStrategy pendingIdentifier couponCode`,
  Supabase: `encrypted_password client_secret_hash provider_refresh_token refresh_token_hmac_key
      auth_code authorization_code code_verifier otp_code
    | email_change_token_current reauthentication_token token_hash session_id
    | recovery_sent_at token_endpoint_auth_method token_url authorization_url authorization_id
      credential_id public_key factor_id skip_nonce_check`,
  Laravel: `password two_factor_secret two_factor_recovery_codes | remember_token
    | two_factor_confirmed_at tokenable_id tokenable_type otp_verified_at`,
  'other applications': `password_encrypted encryptedPassword password_digest passwordhash
      PGPASSWORD DB_PASSWORD_PROD totp_seed TOTPSeed totpseed recovery_codes api_key_hash APIKeyHash
      X-Api-Key secret_answer private_key_pem password2 otp pin pin_hash cvv seed_phrase
    | ssn_encrypted key_hash hmac_key has_password auth_data
    | token_count password_changed_at max_tokens primary_key idempotency_key Idempotency-Key
      idempotency_token secretary passwordless tokenizer passenger pass_rate pins shipping author
      authorization_amount country_code status_code PASSWORD_FILE PasswordError cache_key`,
  dsp: `| token tokens session
    | seed random_seed key keys value fencing_token fencingToken nonce sessionAt keyLengthMax
      idle_in_transaction_session_timeout signal term lease`,
};

test.each(Object.entries(columns))('classifies the names of %s', (_application, table) => {
  const names = new SecretNames();
  const [always, ifRandom, readable] = table.split('|').map(list);
  const found = Object.groupBy(list(table.replaceAll('|', '')), (name) =>
    String(names.secrecyOf(name)),
  );
  expect({ always: [], ...found }).toEqual({ always, 'if-random': ifRandom, undefined: readable });
});

describe('an added name', () => {
  const names = new SecretNames();
  names.add(['iban', 'ssn', 'cardNumber', 'salary', 'tax']);

  test.each(
    list(`iban IBAN IBANs ibans iban_number customerIban customerIBANNumber customeriban ibannumber
      iban2 payee-iban-masked ssn_last4 card_numbers CARDNUMBER salaries tax_id taxes`),
  )('makes %s secret', (name) => {
    expect(names.secrecyOf(name)).toBe('always');
  });

  test.each(list('iban_verified_at iban_count ibanez className card number syntax taxonomy'))(
    'leaves %s readable',
    (name) => {
      expect(names.secrecyOf(name)).toBeUndefined();
    },
  );
});

test('a variable that only mentions a secret word is hidden if its value looks generated', () => {
  const redactor = new Redactor();
  const variables = {
    BOT_TOKEN: 'my-bot-login',
    SECRET_PROD: 'my-own-words',
    TOKEN_PROD: 'k3J9x0Qm7Zp2a',
    SESSION_CACHE: 'redis-cluster',
    PASSWORD_FILE: '/run/db-login',
  };
  redactor.addVariables(variables, 'shell');
  expect(redactor.text(Object.values(variables).join(' '))).toBe(
    '[secret-1] [secret-2] [secret-3] redis-cluster /run/db-login',
  );
});

test('a digest is secret in a table of tokens, but not in a table of documents', () => {
  const names = new SecretNames();
  expect(names.secrecyIn('access_tokens', 'sha256')).toBe('if-random');
  expect(names.secrecyIn('documents', 'sha256')).toBeUndefined();
});
