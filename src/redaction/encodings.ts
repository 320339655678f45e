/** Lists the forms in which programs write a secret, so that each can be searched for. */

/** The value itself comes first. */
export function encodingsOf(value: string): ReadonlySet<string> {
  const base64 = Buffer.from(value)
    .toString('base64')
    .replace(/={1,2}$/, '');
  const escaped = /^[\w.-]+$/.test(value)
    ? []
    : [...urlForms(value), ...jsonForms(value), ...markupForms(value), ...quotedForms(value)];
  return new Set([value, ...escaped, base64]);
}

/** The forms of the value inside binary data. Together they are about ten times as long as it. */
export function binaryEncodingsOf(value: string): string[] {
  const bytes = Buffer.from(value);
  const hex = bytes.toString('hex');
  return [...base64Forms(bytes), hex, hex.toUpperCase()];
}

function urlForms(value: string): string[] {
  const component = encodeURIComponent(value.toWellFormed());
  const formField = String(new URLSearchParams({ v: value })).slice(2);
  return [
    component,
    encodeURI(value.toWellFormed()),
    formField,
    formField.replaceAll('+', '%20'),
    component.replaceAll(/%../g, (escape) => escape.toLowerCase()),
    encodeURIComponent(component),
  ];
}

const unicodeEscape = (character: string): string =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** PHP escapes slashes, Go the characters of markup, and Python all that are not ASCII. */
function jsonForms(value: string): string[] {
  const json = JSON.stringify(value).slice(1, -1);
  return [
    json,
    json.replaceAll('/', '\\/'),
    json.replaceAll(/[<>&]/g, unicodeEscape),
    json.replaceAll(/[\u0080-\uffff]/g, unicodeEscape),
    JSON.stringify(json).slice(1, -1),
  ];
}

function markupForms(value: string): string[] {
  const text = value.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  const attribute = text.replaceAll('"', '&quot;');
  const apostrophes = ["'", '&#39;', '&#x27;', '&apos;'];
  return [text, ...apostrophes.map((apostrophe) => attribute.replaceAll("'", apostrophe))];
}

/** Within single quotes: in standard SQL, in MySQL and in a shell. */
const quotedForms = (value: string): string[] => [
  value.replaceAll("'", "''"),
  value.replaceAll(/['"\\]/g, '\\$&'),
  value.replaceAll("'", String.raw`'\''`),
];

/**
 * Base64 encodes three bytes at a time, so inside a longer text, such as `user:password`, a value
 * has one of three forms. The characters at its ends also depend on its neighbours, and are cut.
 */
function base64Forms(bytes: Buffer): string[] {
  const embedded = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString('base64')
      .slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
  );
  const forms = [bytes.toString('base64').replace(/={1,2}$/, ''), ...embedded];
  return [...forms, ...forms.map((form) => form.replaceAll('+', '-').replaceAll('/', '_'))];
}
