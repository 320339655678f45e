/** Turns the entries of `varied` that have `pass` into options, and passes them to the servers. */
import { usageError } from '../../core/errors.ts';
import type { Program, Role, RoleNode } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import type { SystemDefinition, VariedSetting } from './define-system.ts';

const placeholder = '{}';
const variableForm = /^([A-Za-z_]\w*)(\+?)=(.*)$/s;

export const isPassForm = (pass: unknown): boolean =>
  typeof pass === 'string' &&
  pass.includes(placeholder) &&
  (pass.startsWith('-') || variableForm.test(pass));

type Passed = readonly (readonly [name: string, setting: VariedSetting])[];

export function withVariedSettings(system: System, varied: SystemDefinition['varied']): System {
  if (varied === undefined) return system;
  const entries = Object.entries(varied);
  const passed: Passed = entries.flatMap(([name, each]) => ('pass' in each ? [[name, each]] : []));
  const values = entries.map(
    ([name, each]) => [name, 'pass' in each ? each.values : each] as const,
  );
  const help = passed.map(
    ([name, { pass }]) => [name, `passed to the servers as ${pass}`] as const,
  );
  const { compose } = system;
  return {
    ...system,
    varied: Object.fromEntries(values),
    options: { ...Object.fromEntries(help), ...system.options },
    roles: rolesWith(system, passed),
    ...(compose && {
      compose: {
        ...compose,
        read(reading) {
          const read = compose.read(reading);
          return { ...read, roles: rolesWith(read, passed) };
        },
      },
    }),
    checkOptions(options, nodes) {
      system.checkOptions?.(options, nodes);
      for (const [name, { pass }] of passed) {
        const why = name in options ? whyNotPassed(system, pass) : undefined;
        if (why !== undefined) throw usageError(`--option ${name} cannot be passed: ${why}`);
      }
    },
  };
}

type Roles = Pick<System, 'roles' | 'plannedRoles'>;

const serverRolesOf = ({ roles, plannedRoles }: Roles): string[] =>
  plannedRoles?.filter(({ servesClients }) => servesClients).map(({ name }) => name) ??
  Object.keys(roles);

function whyNotPassed(system: System, pass: string): string | undefined {
  const roles = serverRolesOf(system).map((name) => system.roles[name]!);
  if (roles.some(({ external }) => external)) return 'the nodes already run';
  return pass.startsWith('-') && roles.some(({ command }) => command === undefined)
    ? 'the nodes have no command to add its arguments to'
    : undefined;
}

function rolesWith(system: Roles, passed: Passed): System['roles'] {
  const servers = passed.length === 0 ? [] : serverRolesOf(system);
  const withPassed = (role: Role): Role => ({
    ...role,
    ...programWith(role, passed),
    ...(role.next && { next: { ...role.next, ...programWith({ ...role, ...role.next }, passed) } }),
  });
  return Object.fromEntries(
    Object.entries(system.roles).map(([name, role]) => [
      name,
      servers.includes(name) ? withPassed(role) : role,
    ]),
  );
}

function programWith(program: Program, passed: Passed): Program {
  const { command } = program;
  const setAt = ({ options }: RoleNode): { pass: string; fill: (text: string) => string }[] =>
    passed
      .filter(([name]) => Object.hasOwn(options, name))
      .map(([name, { pass }]) => ({
        pass,
        fill: (text) => text.replaceAll(placeholder, () => options[name]!),
      }));
  return {
    ...(command && {
      command(node) {
        const flags = setAt(node).filter(({ pass }) => pass.startsWith('-'));
        return withArguments(
          command(node),
          flags.flatMap(({ pass, fill }) => pass.split(' ').map(fill)),
        );
      },
    }),
    environment(node) {
      const variables = { ...program.environment?.(node) };
      for (const { pass, fill } of setAt(node)) {
        const [, name, adds, text] = variableForm.exec(pass) ?? [];
        if (name === undefined) continue;
        const before = adds && variables[name] ? `${variables[name]} ` : '';
        variables[name] = before + fill(text!);
      }
      return variables;
    },
  };
}

/** A shell would take the arguments for itself, and the setting would count as tested. */
function withArguments(command: readonly string[], added: readonly string[]): readonly string[] {
  const shell = command.findIndex((word) => /(^|\/)(ba|da|a|z)?sh$/.test(word));
  const isScript = shell >= 0 && /^-[a-z]*c$/.test(command[shell + 1] ?? '');
  if (added.length > 0 && isScript && !command[shell + 2]?.includes('$@'))
    throw usageError(
      `${added.join(' ')} cannot be added to a command that is a shell script`,
      'pass the setting in a variable that the script reads',
    );
  return [...command, ...added];
}
