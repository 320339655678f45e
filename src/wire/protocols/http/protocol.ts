/** HTTP/1.1, between the clients and a service or between two services. */
import { Unreadable } from '../common/reader.ts';
import type { Protocol } from '../protocol.ts';
import { isRepeatable } from './call-identity.ts';
import { classifyHttp } from './classify.ts';
import { httpErrorKinds } from './error-kinds.ts';
import { httpErrors } from './errors.ts';
import { HttpReader } from './reader.ts';
import { redactHttp } from './redaction.ts';

export const http: Protocol = {
  name: 'http',
  family: 'service-call',
  urlSchemes: ['http'],
  detect(opening, isClient) {
    if (!isClient) return false;
    const text = opening.toString('latin1');
    // The first six bytes of HTTP/2's connection preface.
    if (text === 'PRI * ') throw new Unreadable('HTTP/2');
    return HttpReader.canStartWith(text);
  },
  createReader: (listener) => new HttpReader(listener),
  classify: classifyHttp,
  isRepeatable,
  resembles: (text) => /^[A-Z]+ (\/|https?:)/.test(text),
  redact: redactHttp,
  errors: httpErrors,
  errorKinds: httpErrorKinds,
};
