/**
 * Determines whether a shell stays between a container's stop signal and its program, or replaces
 * itself with the program. That depends on the image's shell, not on this host's. Measured as
 * process 1, with the program X:
 *
 *     sh -c …                 X   a && X   a; X   X 2>&1   X | b
 *     Debian's dash 0.5.12    stays in all cases
 *     bash 5.2                exec  exec   exec   stays    stays
 *     BusyBox 1.35            exec  exec   exec   exec     stays
 *
 * None has a handler for SIGTERM, so process 1 ignores it and any other process dies of it.
 */
import { basename } from 'node:path';
import type { DockerfileStage } from '../project/dockerfile.ts';
import type { Service } from '../project/service.ts';
import type { ComposeService } from '../../core/seams/role.ts';

/** As in Docker, a new entrypoint discards the image's command. */
export const containerCommandOf = (
  { entrypoint, command }: Service,
  stage: DockerfileStage,
): readonly string[] => [
  ...(entrypoint ?? stage.entrypoint ?? []),
  ...(command ?? (entrypoint ? [] : (stage.command ?? []))),
];

export const isInit = (program: string): boolean =>
  ['tini', 'dumb-init'].includes(basename(program));

type Shell = 'dash' | 'bash' | 'busybox';

/** Guesses an image's `/bin/sh` from its name. Most language images are Debian or Ubuntu. */
export function shellOfImage(image: string): Shell {
  if (/alpine|busybox|wolfi|chainguard/.test(image)) return 'busybox';
  const withBash =
    /\bubi\d|redhat|fedora|centos|rocky|almalinux|amazon|oracle|suse|archlinux|openjdk:[\d.]+(-jdk)?$/;
  return withBash.test(image) ? 'bash' : 'dash';
}

export interface ShellCommand {
  /** The command, with an explicit `exec` where the image's shell would do one implicitly. */
  readonly command: readonly string[];
  readonly shell?: ComposeService['shell'];
}

export function withShellOf(image: string, command: readonly string[]): ShellCommand {
  const start = command.findIndex(
    (word, index) =>
      /^(ba|da|a)?sh$/.test(basename(word)) && /^-[a-z]*c[a-z]*$/.test(command[index + 1] ?? ''),
  );
  const script = command[start + 2];
  if (start < 0 || script === undefined) return { command };
  // Quotes and substitutions are masked with `_`, which keeps the offsets in the script valid.
  const unquoted = script
    .replaceAll(/\\.|'[^']*'|"(?:\\.|[^\\"])*"|\$\([^()]*\)|\$\{[^{}]*\}|(?<=>)&/gs, (part) =>
      '_'.repeat(part.length),
    )
    .trimEnd()
    .replace(/;$/, '');
  if (handlesSignals(unquoted)) return { command };
  const kind = basename(command[start]!) === 'bash' ? 'bash' : shellOfImage(image);
  const last = unquoted
    .split(/&&|\|\||[;\n&]/)
    .at(-1)!
    .replace(/^\s*(\w+=\S*\s+)*/, '');
  const isProgram =
    !/^$|[|(){}#]|^(done|fi|esac|wait|true|:|echo|exit|cd|eval|source|\.)(\s|$)/.test(last);
  if (kind === 'dash' || !isProgram || (kind === 'bash' && /[<>]/.test(last)))
    return { command, shell: command.slice(0, start).some(isInit) ? 'dies' : 'ignores' };
  const index = unquoted.length - last.length;
  return {
    command: command.with(start + 2, `${script.slice(0, index)}exec ${script.slice(index)}`),
  };
}

/**
 * Whether the script uses `trap` or `exec`, other than `npm exec`, `bundle exec` or `exec 2>&1`.
 */
const handlesSignals = (script: string): boolean =>
  script
    .split(/[;&|\n{)]/)
    .some((part) =>
      /^((then|else|do|\w+=\S*)\s+)*(trap\s|exec\s+(?!\s|\d*[<>]))/.test(part.trim()),
    );
