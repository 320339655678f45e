/**
 * Recognises Mailpit, MailHog and MailDev, the SMTP servers that catch mail in development. dsp
 * replaces them with its own mail sink.
 */
import type { Service } from './service.ts';

/**
 * Returns a mail catcher's SMTP port. Undefined for any other service, and for a catcher with TLS,
 * which the sink does not offer.
 */
export function mailCatcherPort({
  image = '',
  build,
  entrypoint = [],
  command = [],
  environment,
  ports,
}: Service): number | undefined {
  if (build || !/(^|\/)(mailpit|mailhog|maildev)([:@][^/]*)?$/.test(image)) return undefined;
  const line = [...entrypoint, ...command].join(' ');
  const settings = `${line} ${Object.keys(environment).join(' ')}`;
  // An option or variable for a certificate, such as `--smtp-tls-cert`, turns TLS on.
  if (/(smtp.tls|incoming).cert/i.test(settings)) return undefined;
  // The SMTP address may be set by an option or by a variable, as `host:port` or just a port.
  const configured = [
    /(?:^| )(?:-s|--smtp|--?smtp-bind-addr)[= ](\S+)/.exec(line)?.[1],
    ...smtpAddressVariables.map((name) => environment[name]),
  ];
  const port = configured.map((value) => /(?:^|:)(\d+)$/.exec(value ?? '')?.[1]).find(Boolean);
  // Older and unofficial images listen at 25, with their web page at 80.
  const isAt25 = !ports.includes(1025) && (ports.includes(25) || ports.includes(80));
  return Number(port ?? (isAt25 ? 25 : 1025));
}

const smtpAddressVariables = ['MP_SMTP_BIND_ADDR', 'MH_SMTP_BIND_ADDR', 'MAILDEV_SMTP_PORT'];
