/** The text of a CI job that runs dsp and keeps its report and JUnit file. */
import { join, relative } from 'node:path';
import { stringify } from 'yaml';
import { quoted } from '../../core/text/shell-quoting.ts';
import type { Installation } from './package-manager.ts';

export type CiService = 'github' | 'gitlab';

export interface Job {
  /** Where dsp runs, relative to the root of the repository. */
  readonly folder: string;
  readonly packages: Installation;
  /** Packages for apt. */
  readonly servers: readonly string[];
  /** The arguments of dsp. */
  readonly test: string;
}

export const workflowText = (service: CiService, job: Job): string =>
  service === 'github' ? github(job) : gitlab(job);

/** As it is written in YAML. */
export const jobName = (folder: string): string => scalar(`dsp ${folder}`.trim());

const scalar = (text: string): string =>
  stringify(text, { lineWidth: 0, blockQuote: false }).trimEnd();

/** A pattern for files below the folder. Both services take `[*]` for a literal `*`. */
const below = (folder: string, pattern: string): string =>
  scalar(join(folder.replaceAll(/[[*?]/g, '[$&]'), pattern));

/** A run's folder is `results/<kind of run>/<time and seed>`. */
const runs = 'results/*-*/*';

const indented = (spaces: number, lines: readonly string[]): string =>
  lines.map((line) => ' '.repeat(spaces) + line).join('\n');

const step = (command: string, folder = ''): readonly string[] => [
  `- run: ${scalar(command)}`,
  ...(folder === '' ? [] : [`  working-directory: ${scalar(folder)}`]),
];

function installSteps({ manager, setUp, install, folder, lockFile }: Installation): string[] {
  const node = (...inputs: string[]): string[] => [
    '- uses: actions/setup-node@v7',
    '  with:',
    ...inputs.map((input) => `    ${input}`),
  ];
  const version = 'node-version: 24';
  const cache =
    lockFile === undefined || manager === 'bun'
      ? []
      : [`cache: ${manager}`, `cache-dependency-path: ${below(lockFile, '')}`];
  if (setUp.length === 0 && cache.length > 0)
    return [...node(version, ...cache), ...step(install, folder)];
  return [
    // By default it caches for npm if the root's package.json names it, and needs its lock file.
    ...node(version, 'package-manager-cache: false'),
    ...setUp.flatMap((command) => step(command)),
    ...(cache.length === 0
      ? []
      : ['# Once more, because the cache needs the package manager.', ...node(version, ...cache)]),
    ...step(install, folder),
  ];
}

const aptInstall = (servers: readonly string[], prefix: string): readonly string[] =>
  servers.length === 0
    ? []
    : [
        `${prefix}apt-get update`,
        `${prefix}DEBIAN_FRONTEND=noninteractive apt-get install --yes ${servers.join(' ')}`,
      ];

/** The runner comes with MySQL's profile. Installing loads it again, so this step comes after. */
const appArmorStep = [
  '- name: Let mysqld use a data folder outside /var/lib/mysql',
  '  run: sudo apparmor_parser -R /etc/apparmor.d/usr.sbin.mysqld || true',
];

const serverSteps = (servers: readonly string[]): readonly string[] => [
  ...aptInstall(servers, 'sudo ').flatMap((command) => step(command)),
  ...(servers.some((name) => /mysql|mariadb/.test(name)) ? appArmorStep : []),
];

const github = ({ folder, packages, servers, test }: Job): string => `name: ${jobName(folder)}
on: [push, pull_request]
permissions:
  contents: read
jobs:
  dsp:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - name: Allow the namespaces that servers need
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
${indented(6, [...serverSteps(servers), ...installSteps(packages)])}
      # Build or install your server here.
${indented(6, step(`${packages.dsp} ${test}`, folder))}
${indented(6, step('cat results/latest/summary.md >> "$GITHUB_STEP_SUMMARY"', folder))}
        if: always()
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: dsp
          path: ${below(folder, runs)}
`;

/** The lines of a script share one shell. */
const move = (from: string, to: string): readonly string[] =>
  from === to ? [] : [`cd ${quoted(relative(`/${from}`, `/${to}`))}`];

const script = (commands: readonly string[]): string =>
  indented(
    4,
    commands.map((command) => `- ${scalar(command)}`),
  );

const gitlab = ({ folder, packages, servers, test }: Job): string =>
  `# The runner must allow user namespaces; npx dsp doctor says whether it does.
${jobName(folder)}:
  image: node:24-trixie
  timeout: 20m
  script:
${script([...aptInstall(servers, ''), ...packages.setUp, ...move('', packages.folder), packages.install])}
    # Build or install your server here.
${script([...move(packages.folder, folder), `${packages.dsp} ${test}`])}
  artifacts:
    when: always
    paths:
      - ${below(folder, 'results/')}
    reports:
      junit: ${below(folder, `${runs}/junit.xml`)}
`;
