/**
 * Keeps a program from signalling any process but its descendants, with Landlock's signal scope;
 * see landlock(7). Older kernels get seccomp filters, which protect only the existing processes.
 * Unlike a pid namespace, neither needs privileges or an extra process, and pid files stay
 * meaningful outside. Perl makes the system calls, which no common tool offers.
 */
import type { Invocation, Variables } from './confinement.ts';
import { runSync } from './processes.ts';
import { gainsPrivileges } from './program-state.ts';

export interface SignalScope {
  /** It must be the last prefix, because a scoped process cannot enter another's namespaces. */
  readonly prefix: readonly string[];
  readonly variables: Variables;
}

export const noSignalScope: SignalScope = { prefix: [], variables: {} };

/** Landlock's calls have the same numbers on all architectures, but these do not. */
const calls =
  process.arch === 'x64'
    ? { audit: 0xc0_00_00_3e, prctl: 157, seccomp: 317, kill: 62, tgkill: 234, sigqueue: 129 }
    : { audit: 0xc0_00_00_b7, prctl: 167, seccomp: 277, kill: 129, tgkill: 131, sigqueue: 138 };
const pidfdOpen = 434;

/** Calls `landlock_create_ruleset` with `LANDLOCK_SCOPE_SIGNAL`, and `landlock_restrict_self`. */
const byLandlock = `my $scope = pack "Q3", 0, 0, 2;
my $rules = syscall 444, $scope, 24, 0;
$rules >= 0 && restrict(446, $rules, 0)`;

/**
 * Before Linux 6.12, seccomp filters refuse with EPERM to signal the processes and groups that
 * exist now; see seccomp(2). Signal 0 stays allowed, because a server asks with it whether the
 * owner of a pid file lives. A jump spans at most 255 instructions, so a filter has 200 ids.
 * `SECCOMP_FILTER_FLAG_SPEC_ALLOW` keeps old kernels from slowing the program down.
 */
const bySeccomp = `my %ids = map { ($_, 1, getpgrp $_, 1) } map { m(/(\\d+)$) } </proc/[0-9]*>;
delete @ids{$$, getpgrp, 0, -1};
my @ids = keys %ids;
sub op { pack "SCCL", @_ }
while (my @some = splice @ids, 0, 200) {
  my $n = @some;
  my $code = join "",
    # Allow the calls of another architecture, and those that send no signal.
    op(0x20, 0, 0, 4), op(0x15, 0, $n + 10, ${calls.audit}),
    op(0x20, 0, 0, 0), op(0x15, 5, 0, ${calls.tgkill}), op(0x15, 4, 0, ${calls.sigqueue}),
    op(0x15, 3, 0, ${pidfdOpen}), op(0x15, 0, $n + 5, ${calls.kill}),
    # Allow kill with signal 0.
    op(0x20, 0, 0, 24), op(0x15, $n + 3, 0, 0),
    # Load the target, negate it if it is a group, and compare it with each id.
    op(0x20, 0, 0, 16), op(0x45, 0, 1, 1 << 31), op(0x84, 0, 0, 0),
    map(op(0x15, $n - $_, 0, $some[$_]), 0 .. $#some),
    # Allow, or else fail with EPERM.
    op(6, 0, 0, 0x7fff0000), op(6, 0, 0, 0x50001);
  restrict(${calls.seccomp}, 1, 4, pack "Sx6P", length($code) / 8, $code) or die "seccomp: $!\\n";
}`;

/**
 * Without CAP_SYS_ADMIN, a restriction needs `PR_SET_NO_NEW_PRIVS`. A shell reports a program that
 * cannot be executed, in the words and with the exit status that users know.
 */
const script = `delete $ENV{PERL_BADLANG};
sub restrict {
  my ($call, @given) = @_;
  syscall($call, @given) == 0 or syscall(${calls.prctl}, 38, 1, 0, 0, 0) + syscall($call, @given) == 0
}
do { ${byLandlock} } or do { ${bySeccomp} };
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
  if (process.platform !== 'linux') return 'only Linux can limit signals';
  // Processes ignore SIGURG by default.
  const probe = ['/bin/sh', '-c', '! kill -s URG "$PPID" 2>/dev/null'];
  const [file, ...args] = [...scope.prefix, ...probe];
  const { exitCode, cause } = runSync(file!, args, { env: scope.variables, stdio: 'ignore' });
  if (cause !== undefined) return `${file} is missing`;
  return exitCode === 0 ? undefined : 'this kernel has neither Landlock nor seccomp filters';
}

export const signalScopeOf = (program: Invocation): SignalScope =>
  whyNoSignalScope() === undefined && !gainsPrivileges(program) ? scope : noSignalScope;
