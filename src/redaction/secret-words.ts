/**
 * The words that make a name secret, in snake case with a leading `_`. A secret word counts
 * anywhere in a name, unless the words after it show that the value only describes it:
 * `password_encrypted` is a password, and `password_changed_at` is a time.
 */

const anyOf = (words: string): string => `(?:${words.trim().split(/\s+/).join('|')})`;

/**
 * Words that say how a secret is stored, or which one it is. They need no separator before them.
 */
export const formWord = anyOf(String.raw`
  hash(?:ed|es)? digest enc encrypted crypt(?:ed)? cipher(?:text)? plain(?:text)? clear raw hex b64
  base(?:_?64)? sha md bcrypt bidx value data json text string bytes blob pem number num no code
  confirm(?:ation)? again repeat old new current previous prev next backup v \d+`);

/** Words that end the name of a value that only describes a secret. */
export const metadataWord = anyOf(`
  at on date time timestamp ts unix utc ms sec second minute hour day age ttl expir(?:y|es|ation|ed)
  expires_in lifespan lifetime timeout duration interval period window since until after before
  count counter attempt trie retrie failure total length len size min max limit digit round
  iteration cost strength score amount balance price currency usage quota bucket index
  id uuid name type kind status state version alg algo algorithm method mode format scheme strategy
  policy policies rule provider driver store backend engine manager service controller handler
  issuer audience scope role owner user by email title label description reason message error
  exception field column table header param prefix url uri endpoint host port domain address
  path file dir folder sock region arn ref event log
  enabled disabled required supported allowed valid verified confirmed changed updated created
  revoked used sent needed`);

const keyKind = 'access|refresh|auth|api|session|reset|private|priv|secret|signing|encryption';
const secondFactor = '[th]?otp|mfa|tfa|2_?fa|two_?factor';

/** Words that make any value secret. Most may end a longer word, as in `PGPASSWORD`. */
export const strongWord = anyOf(`
  passw(?:or)?d pass_?phrase passcode requirepass masterauth _pwd secret
  (?:${keyKind})_?(?:token|key)
  _(?:${secondFactor})_?(?:seed|key|code)
  _(?:recovery|backup|scratch|verification|reset|security|auth|authorization)_?code
  _code_?verifier _(?:seed|recovery)_?phrase _wallet_?seed _mnemonic`);

/**
 * Words that are strong at the end of a name, but may be a topic elsewhere: `authorization_flow`.
 */
export const topicWord = anyOf('credential authorization _[th]?otp _cv[cv]');

/** Words that make a value secret only if it looks random. */
export const ambiguousWord = anyOf(`
  token cookie signature session sess(?:ion)?_?id _salt _jwt _[cx]srf _encrypted _ciphertext
  _(?:hmac|master|recovery|activation|license|ssh|hashed)_?key _key_?(?:hash|digest)
  _scratch_?hash`);

/** Ambiguous words that are so common that only a form word may follow: not `auth_user`. */
export const shortWord = anyOf('_pass _pw _sess _sid _sig _auth');

/** A strong word, but only in the singular and before form words: not `pins` or `pin_board`. */
export const pinWord = '_pin';

/** The tokens of locks, retries and language models are never secret, and are useful evidence. */
export const publicToken = /_(?:fenc(?:e|ing)|idempotency|max|min|num|total)_?tokens?(?=_|$)/g;

/** Starts the name of a flag such as `must_change_password`, whose value may be `t` or `1`. */
export const flagPrefix = /^_(?:is|has|must|needs)_/;

/** A name without any of these has no secret word. */
export const stems = anyOf(String.raw`
  pass salt pw secret credential auth token key cookie sig sess sid jwt srf otp mfa tfa 2.?fa factor
  (?:recovery|backup|scratch|verification|reset|security).?(?:code|hash) verifier phrase wallet.?seed
  mnemonic cv[cv] encrypted ciphertext pin(?!g)`);
