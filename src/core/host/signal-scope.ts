/**
 * Keeps a program from signalling any process but its descendants, with Landlock's signal scope;
 * see landlock(7). Unlike a pid namespace, that needs no privileges, adds no process, and leaves
 * pid files meaningful outside. Perl makes the system calls, which no common tool offers.
 */
import { spawnSync } from 'node:child_process';
import type { Invocation, Variables } from './confinement.ts';
import { gainsPrivileges } from './program-state.ts';

export interface SignalScope {
  /** It must be the last prefix, because a scoped process cannot enter another's namespaces. */
  readonly prefix: readonly string[];
  readonly variables: Variables;
}

export const noSignalScope: SignalScope = { prefix: [], variables: {} };

/** Landlock's calls have the same numbers on all architectures, but `prctl` does not. */
const prctl = process.arch === 'x64' ? 157 : 167;

/**
 * Calls `landlock_create_ruleset` with `LANDLOCK_SCOPE_SIGNAL`, and `landlock_restrict_self`.
 * Without CAP_SYS_ADMIN, that needs `PR_SET_NO_NEW_PRIVS`. A shell reports a program that cannot be
 * executed, in the words and with the exit status that users know.
 */
const script = `delete $ENV{PERL_BADLANG};
my $scope = pack "Q3", 0, 0, 2;
my $rules = syscall 444, $scope, 24, 0;
syscall(446, $rules, 0) == 0 or syscall(${prctl}, 38, 1, 0, 0, 0) + syscall(446, $rules, 0) == 0
  or die "landlock: $!\\n";
exec { $ARGV[0] } @ARGV;
exec "/bin/sh", "-c", q(exec "$@"), "sh", @ARGV`;

/** `-t` ignores PERL5OPT, and PERL_BADLANG silences the warning about a missing locale. */
const scope: SignalScope = {
  prefix: ['/usr/bin/perl', '-tXe', script, '--'],
  variables: { PERL_BADLANG: '0' },
};

let trial: { readonly failure: string | undefined } | undefined;

/** Why this host cannot scope signals, found out by trying it once; undefined if it can. */
export const whyNoSignalScope = (): string | undefined =>
  (trial ??= { failure: tryScope() }).failure;

function tryScope(): string | undefined {
  if (process.platform !== 'linux') return 'only Linux has Landlock';
  const probe = ['/bin/sh', '-c', '! kill -0 "$PPID" 2>/dev/null'];
  const [file, ...args] = [...scope.prefix, ...probe];
  const { status, error } = spawnSync(file!, args, { env: scope.variables, stdio: 'ignore' });
  if (error !== undefined) return `${file} is missing`;
  return status === 0 ? undefined : "this kernel lacks Landlock's signal scope, from Linux 6.12";
}

export const signalScopeOf = (program: Invocation): SignalScope =>
  whyNoSignalScope() === undefined && !gainsPrivileges(program) ? scope : noSignalScope;
