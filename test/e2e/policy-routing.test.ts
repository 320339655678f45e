/** Runs on a host with a VPN's routing rules. That host is a network namespace of the test. */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { freshFolder, launcher } from '../support/dsp.ts';
import { hasContainerNetworks as hasNetworksAsRoot } from '../support/networks.ts';

const tunnel = [
  'link set lo up',
  'link add vpn type veth peer name beyond',
  'address add 192.0.2.1/32 dev vpn',
  'link set vpn up',
  'link set beyond up',
  'route add default dev vpn table 52',
];

const exitNode = ['rule add pref 5270 lookup 52'];
const killSwitch = ['rule add pref 100 unreachable'];
/** Comes even before the table of the host's own addresses. */
const beforeAll = [
  'rule add pref 20 lookup local',
  'rule delete pref 0',
  'rule add pref 10 to 198.18.0.0/15 lookup 52',
];

const script = `
  echo "$0" | ip -batch - || exit
  routing() { ip -4 rule; ip -4 route show table all; ip -brief link | cut -d' ' -f1; }
  before=$(routing)
  "$@"; status=$?
  [ "$before" = "$(routing)" ] && echo 'routing is as before' >&2
  exit $status
`;

describe.runIf(hasNetworksAsRoot)('on a host with policy routing', () => {
  let out: string;
  beforeEach(() => void (out = freshFolder()));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  async function run(rules: readonly string[], network: string) {
    const config = '--config test/fixtures/configs/disk-habits.config.ts';
    const flags = `test ${config} --out ${out} --nemesis none --time-limit 1 --network ${network}`;
    const host = ['--net', 'sh', '-c', script, [...tunnel, ...rules].join('\n')];
    const { exitCode, stderr, all } = await execa(
      'unshare',
      [...host, process.execPath, launcher, ...flags.split(' ')],
      { reject: false, all: true, stdin: 'ignore', env: { CI: 'true', NO_COLOR: '1' } },
    );
    expect(stderr).toContain('routing is as before');
    const logs = globSync('*/2*/dsp.log', { cwd: out });
    const logged = logs.map((name) => readFileSync(join(out, name), 'utf8')).join('');
    return { exitCode, said: `${all}${logged}` };
  }

  test.each([
    ['an exit node', exitNode],
    ['a rule that rejects all traffic', killSwitch],
  ])('nodes have networks of their own in spite of %s', async (_, rules) => {
    const { exitCode, said } = await run(rules, 'own');
    expect(exitCode, said).toBe(0);
  });

  test('they share the host’s network by default if theirs is diverted', async () => {
    const { exitCode, said } = await run(beforeAll, 'auto');
    expect(exitCode, said).toBe(0);
    expect(said).toContain('this run is not isolated');
    expect(said).toMatch(/all nodes use the host's network: .* rules send 198\.\S+ to vpn/);
  });

  test('--network own is refused with a hint if their network is diverted', async () => {
    const { exitCode, said } = await run(beforeAll, 'own');
    expect(exitCode, said).toBe(69);
    expect(said).toContain('exempt 198.18.0.0/15');
  });
});
