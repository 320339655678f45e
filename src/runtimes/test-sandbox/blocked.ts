/** Explains the connections of a test command that its network has blocked. */
import { type BlockedTarget, listTargets, outsideLineFor } from '../../core/model/blocked-calls.ts';
import { type Deployment, roleAt } from '../../core/model/roles.ts';
import { clientNodes } from '../../core/model/topology.ts';
import { isDatabase } from '../../wire/database-addresses.ts';

export function describeBlockedTests(spec: Deployment, targets: readonly BlockedTarget[]): string {
  const servicePort = roleAt(spec, clientNodes(spec.topology)[0]!).ports?.client;
  // On this host, that is the development server, so `outside` would be harmful advice.
  const isService = ({ host, port }: BlockedTarget): boolean =>
    host === 'localhost' && port === servicePort;
  const others = targets.filter((target) => !isService(target));
  const databases = Object.entries(spec.system.roles)
    .filter(([, role]) => isDatabase(role))
    .filter(([, { ports }]) =>
      others.some(({ host, port }) => host === 'localhost' || port === ports!.client),
    )
    .map(([name, { ports }]) => `${name}:${ports!.client}`);
  const outside = outsideLineFor(others);
  const advice = [
    targets.some(isService) &&
      `if localhost:${servicePort} means the service, pass --port ${servicePort}`,
    databases.length > 0 && `for a database of this run, use ${databases.join(' or ')}`,
    outside && `to allow real calls, which may change the data there, add ${outside} to the system`,
  ];
  return [`dsp blocked calls from the test command to ${listTargets(targets)}`, ...advice]
    .filter(Boolean)
    .join('; ');
}
