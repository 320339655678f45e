/** Groups observed servers into roles, and chooses the role that clients use. */
import { basename } from 'node:path';
import { usageError } from '../../../../core/errors.ts';
import { hasCalled, type ObservedServer } from '../../../../core/model/observed-start.ts';
import { portsWith } from './ports.ts';

export interface ObservedRole {
  readonly name: string;
  /** By their names, in the order of their ports. */
  readonly members: ReadonlyMap<string, ObservedServer>;
}

export interface ObservedRoles {
  readonly roles: readonly ObservedRole[];
  readonly clients: ObservedRole;
  /** Single servers that took no part, such as a proxy or a console. */
  readonly leftOut: readonly ObservedServer[];
}

export const calls = (caller: ObservedServer, server: ObservedServer): boolean =>
  caller !== server && caller.family.some((run) => hasCalled(run, server));

type WordTest = (word: string) => boolean;

/** Only a word that `isPublic` accepts can give a role its name. */
export function rolesOf(servers: readonly ObservedServer[], isPublic: WordTest): ObservedRoles {
  refuseSharedPorts(servers);
  const sorted = servers.toSorted((a, b) => portsWith(a, 'tcp')[0]! - portsWith(b, 'tcp')[0]!);
  const groups = [...Map.groupBy(sorted, programOf).values()].flatMap((ofProgram) => {
    const kinds = Array.from(Map.groupBy(ofProgram, (server) => termsOf(server).join()).values());
    // Arguments that differ for every server are their names.
    return kinds.length === ofProgram.length ? [ofProgram] : kinds;
  });
  const hasCluster = groups.some(({ length }) => length > 1);
  const isIdle = ([server, ...more]: readonly ObservedServer[]): boolean =>
    hasCluster &&
    more.length === 0 &&
    !servers.some((other) => calls(other, server!) || calls(server!, other));
  const kept = groups.filter((group) => !isIdle(group));
  const roles = named(kept, isPublic);
  const uses = (role: ObservedRole, other: ObservedRole): boolean =>
    role !== other &&
    role.members.values().some((a) => other.members.values().some((b) => calls(a, b)));
  const fronts = roles.filter(
    (role) => roles.some((other) => uses(role, other)) && !roles.some((other) => uses(other, role)),
  );
  const [clients] = (fronts.length > 0 ? fronts : roles).toSorted(
    (a, b) => b.members.size - a.members.size,
  );
  return { roles, clients: clients!, leftOut: groups.filter(isIdle).flat() };
}

function refuseSharedPorts(servers: readonly ObservedServer[]): void {
  const ports = servers.flatMap((server) => portsWith(server, 'tcp'));
  const shared = ports.find((port, index) => ports.indexOf(port) !== index);
  if (shared !== undefined)
    throw usageError(
      `several servers listen at port ${shared}, and dsp can only tell observed servers apart by their ports`,
      'give each its own ports, or write a role whose nodes have host names: see docs/guides/roles.md',
    );
}

export const programOf = ({ run }: ObservedServer): string => basename(run.program);

/** The words of its subcommands, script or main class, without numbers and single letters. */
function termsOf({ run: { words } }: ObservedServer, isWanted: WordTest = () => true): string[] {
  const isOption = (word: string | undefined): boolean => word?.startsWith('-') === true;
  const isValue = (index: number): boolean => /^--?[\w-]+$/.test(words[index - 1]!);
  return words
    .filter((word, index) => index > 0 && !isOption(word) && !isValue(index) && isWanted(word))
    .filter((word) => !/[:=]|\.(conf|cfg|ini|toml|ya?ml|json|properties)$/.test(word))
    .flatMap(
      (word) =>
        basename(word)
          .toLowerCase()
          .match(/[a-z]{2,}/g) ?? [],
    );
}

function named(groups: readonly (readonly ObservedServer[])[], isPublic: WordTest): ObservedRole[] {
  const taken = new Set(['client', 'clients', 'controller', 'localhost']);
  return groups.map((group, index) => {
    const first = group[0]!;
    const rivals = groups
      .flat()
      .filter((each) => !group.includes(each) && programOf(each) === programOf(first));
    const term = termsOf(first, isPublic).find(
      (each) => !rivals.some((rival) => termsOf(rival).includes(each)),
    );
    const program = /[a-z]+(-[a-z]+)*/.exec(programOf(first).toLowerCase())?.[0] ?? 'node';
    const wanted =
      groups.length === 1 ? 'node' : ((rivals.length > 0 && term) || program).slice(0, 40);
    const name = taken.has(wanted) ? `${wanted}-${index + 1}` : wanted;
    taken.add(name);
    const prefix = groups.length === 1 ? 'n' : name.replace(/\d$/, '$&-');
    return { name, members: new Map(group.map((server, at) => [`${prefix}${at + 1}`, server])) };
  });
}
