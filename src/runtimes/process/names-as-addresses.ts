/**
 * A substitute for a node's hosts file where there are no mount namespaces: the names of other
 * nodes in its environment and command are replaced by the addresses of its links to them.
 *
 * A name is replaced only where it must be a host. In `postgres://postgres@postgres/postgres` that
 * is the third occurrence. Names in the node's code or files are not replaced, and do not resolve.
 */
import type { HostEntry } from '../network/host-entries.ts';

type Environment = Readonly<Record<string, string>>;

export interface NamedHost extends HostEntry {
  readonly ports: readonly number[];
}

/** If several hosts have the same name, the first wins, as in a hosts file. */
export const environmentWithAddresses = (
  environment: Environment,
  hosts: readonly NamedHost[],
): Environment =>
  Object.fromEntries(
    Object.entries(environment).map(([name, value]) => [
      name,
      withAddresses(value, hosts, /(HOST(_?NAME)?|ADDR(ESS)?|SERVER|ENDPOINT)$/i.test(name)),
    ]),
  );

export const commandWithAddresses = (
  command: readonly string[],
  hosts: readonly NamedHost[],
): readonly string[] =>
  command.map((word, index) =>
    withAddresses(word, hosts, /^-(h|.*-?host)$/.test(command[index - 1] ?? '')),
  );

/**
 * `isHost` says that the variable's name or the preceding option shows the whole text to be a host.
 */
function withAddresses(text: string, hosts: readonly NamedHost[], isHost: boolean): string {
  const named = isHost ? hosts.find(({ host }) => host === text) : undefined;
  if (named !== undefined) return named.ipAddress;
  return hosts.reduce((result, each) => result.replaceAll(asHost(each), each.ipAddress), text);
}

/** Matches the name as the host of a URL, before one of its ports, or after `host=` or `-h`. */
function asHost({ host, ports }: NamedHost): RegExp {
  // The escaped name, not followed by more of a longer name.
  const name = `${host.replaceAll(/\W/g, String.raw`\$&`)}(?![\\w.-])`;
  // A later `@` would make it the user or the password of a URL.
  const notUser = String.raw`(?![^/\s,]*@)`;
  const forms = [
    String.raw`(?<=://(?:[^/\s]*@)?)${name}${notUser}`,
    String.raw`(?<![\w./-])${name}(?=:(?:${ports.join('|')})\b)${notUser}`,
    String.raw`(?<=\b(?:\w*host|server)=|\s-h\s+|\s--host\s+)${name}`,
  ];
  return new RegExp(forms.join('|'), 'gi');
}
