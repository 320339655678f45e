/** Redacts the request line and the body of an HTTP call. */
import { redactor } from '../../../redaction/current.ts';
import { type Redactable, type Redacted, redactText } from '../common/redaction.ts';

/** One field of a multipart form. The groups are its headers, its name and its value. */
const formPart = /(; name="([^"]{1,100})"(?:\r\n[\w-]+: [^\r]*)*\s+)([^\r…]+)/g;

export function redactHttp({ text, parameters }: Redactable): Redacted {
  const { hide, names } = redactor();
  const redactPart = (_: string, head: string, name: string, value: string): string =>
    head + hide(value, names.secrecyOf(name));
  const bodies = parameters.map((body) => redactText(body.replace(formPart, redactPart)));
  return { text: redactText(text), parameters: bodies, redactResult: redactText, hidden: [] };
}
