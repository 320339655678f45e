/**
 * Finds the stray addresses, those of databases outside the system (`stray-addresses.ts`), that a
 * node would get from its definition, the shell and `.env` files.
 */
import type { Variables } from '../../core/host/confinement.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { addressAt, clientPortsOf, roleAt } from '../../core/model/roles.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import type { Role, RuntimeName } from '../../core/seams/role.ts';
import type { Version } from '../../core/seams/runtime.ts';
import { isConnectionSetting, withoutConnections } from '../../wire/shell-variables.ts';
import { type Launched, launchSpec, trialPlacement } from '../launch-spec.ts';
import { envFilesIn, readEnvFile, type VariableSource } from './env-files.ts';
import { isLocalhost, type StrayAddress, strayAddresses } from './stray-addresses.ts';

/**
 * The variables of dsp's environment that a node gets outside containers. A Compose service does
 * not get the connection settings.
 */
export const inheritedBy = ({ service }: Role): Variables =>
  service === undefined ? process.env : withoutConnections(process.env);

export interface RoleStray extends StrayAddress {
  /** The address is written literally in the role's definition. */
  readonly isWritten?: true;
}

/**
 * Computes the node's command and environment with dummy addresses, and searches them and the other
 * sources.
 */
export function straysOf(
  spec: Launched,
  node: NodeId,
  runtime: RuntimeName,
  version: Version,
): RoleStray[] {
  const role = roleAt(spec, node);
  // A definition may write files into its folder. In the simulator, that path is virtual.
  using scratch = runtime === 'sim' ? undefined : scratchFolder();
  const folder = scratch?.path ?? `/var/lib/${node}`;
  // Names stand in for the IP addresses, so that a setting made from one still names a role.
  const placement = {
    ...trialPlacement(spec, node, runtime, folder),
    listenHost: node,
    clientAddress: addressAt(node, role.ports),
    ipAddressOf: (other: NodeId) => other,
  };
  const { environment, container, ...launched } = launchSpec(spec, node, placement, version);
  const command = [
    ...(container.entrypoint ?? []),
    ...(container.command ?? launched.command ?? []),
  ];
  const shell = runtime === 'docker' ? {} : inheritedBy(role);
  const effective = { ...shell, ...environment };
  const files = envFilesIn(role.workingFolder ?? '.', effective, command);
  // Searches one source, without the variables that a source of higher precedence overrides.
  const straysIn = (name: string, variables: Variables, overriding: Variables = {}) =>
    strayAddresses(spec, { name, variables }, effective).filter(
      (stray) => overriding[stray.variable] === undefined && !isOwn(stray, role, folder),
    );
  const defined = [
    ...straysIn('its definition', environment),
    ...command.flatMap((word) => straysIn('its command', { '': word })),
  ];
  const ambient = [
    ...straysIn('the shell', shell, environment),
    ...files.flatMap(({ name, variables }) => straysIn(name, variables, effective)),
  ];
  return [...defined.map((stray) => withOrigin(stray, role)), ...ambient];
}

/** Whether the address is a socket in the node's folders, or one of the node's own ports. */
const isOwn = ({ address }: StrayAddress, { ports }: Role, folder: string): boolean =>
  'path' in address
    ? address.path.startsWith(folder)
    : isLocalhost(address) && clientPortsOf(ports).includes(address.port);

/**
 * Finds where a value came from by comparing it with the sources, because definitions interpolate
 * and compute their values.
 */
function withOrigin(stray: StrayAddress, { service }: Role): RoleStray {
  const { address, variable, value } = stray;
  const host = ('path' in address ? address.path : address.host).toLowerCase();
  // A source supplies the address if it has the same variable and value, or a connection setting
  // that contains the host and is part of the value.
  const supplies = ({ variables }: VariableSource): boolean =>
    (variable !== '' && variables[variable] === value) ||
    Object.entries(variables).some(
      ([name, part = '']) =>
        value.includes(part) &&
        part.toLowerCase().includes(host) &&
        isConnectionSetting(name, part),
    );
  const origin = [
    { name: 'the shell', variables: process.env },
    ...(service?.envFiles ?? []).map((path) => readEnvFile(path, process.env)),
  ].find(supplies);
  if (origin !== undefined) return variable === '' ? stray : { ...stray, source: origin.name };
  const isInCompose = service !== undefined && service.environment[variable] === value;
  return { ...stray, ...(isInCompose && { source: service.file }), isWritten: true };
}
