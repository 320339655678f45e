/** What a Compose cluster will lack in a run, as far as its file shows. */
import type { InitRow } from '../../row.ts';
import type { ProjectSurvey } from '../../survey.ts';
import type { ClusterFile } from './cluster-file.ts';
import { hasAddressOf } from './service-facts.ts';

export function warningRows(
  { file, store, kept, isOwn }: ClusterFile,
  { application }: ProjectSurvey,
  hasCreator: boolean,
): InitRow[] {
  const { members, product } = store;
  const { image, stage } = members[0]!;
  const settings = members.map((member) => member.settings).join('\n');
  const rows: InitRow[] = [];
  const warn = (what: string, advice: string): void => void rows.push(['warning', what, advice]);
  if (application !== undefined && stage === undefined && (isOwn || product === undefined))
    warn(
      'this checkout is not tested',
      `the nodes run the image ${image}: build that first, or add build to ${file}`,
    );
  for (const { name, command } of kept)
    if (/\b(apt(-get)?|yum|pip3?|gem) install|\bapk add/.test(command))
      warn(`${name} installs packages`, 'nodes cannot reach the internet: put them into its image');
  const isJoined =
    hasCreator || members.some((member) => kept.some((other) => hasAddressOf(other, member)));
  if (product && members.length > 1 && members.length === kept.length && !isJoined)
    warn(
      'no member names another',
      'if you join them by hand or by a script, do that in `setUp` or a job',
    );
  if (product?.client === 'nats' && !/-js\b|jetstream/i.test(settings))
    warn('JetStream is off', 'the stock client needs it: add --jetstream to each server');
  if (/--tls-port|listen.client.urls[= ]https|--certs-dir|--tlscert/i.test(settings))
    warn('the servers use TLS', 'the client needs a port without it');
  return rows;
}
