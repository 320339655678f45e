/** The groups that a pair may name, as docs/internals/scoreboard.md describes them. */
export const groupDescriptions: Readonly<Record<string, string>> = {
  clusters:
    'Small stores and services with stale reads, lost writes, stuck keys, crash loops and retry storms.',
  variations:
    'Stale reads under different conditions: with other clients, with a slow start, with one port for clients and peers, without a `status` function, and in a demo system.',
  layouts:
    "Stores that are set up in different ways: with fixed ports, names or addresses, with a coordinator, over UDP or a binary protocol, or with one of dsp's stock clients.",
  consensus:
    'Well-known bugs of consensus, planted in a Raft store that declares which patterns it implements.',
  patterns: 'Stores whose bugs are found by the invariants and scenarios of patterns.',
  'public-patterns':
    "The demos' planted bugs in ordinary servers, which dsp judges from log lines, statuses and the history. Each finding names its pattern.",
  rules:
    'Workers with a lock, two-phase commit, Paxos and a job queue, whose bugs break a [rule](../guides/rules.md) or lose a job.',
  disks:
    'Stores whose bugs show only after a certain fault of the disk, or a crash at a certain point.',
  durability: 'Well-known bugs of durability, planted in four single-node stores.',
  promises:
    'Stores and queues that break a [promise](../guides/your-own-system.md#promises), or assume too much of their machine.',
  gallery:
    'The [example services](../../examples/services). Their databases and compilers must be installed.',
  intent:
    'Services whose correct behaviour could be mistaken for a bug, such as an optional or late effect. Others have known failures, recorded API tests, binary keys or synchronous replicas. The broken program and its twin have the same [declarations](../guides/intent.md) and the same `--known` file.',
  practice:
    "Ten services that a language model wrote without seeing dsp's rules, tested with the declarations that dsp suggests for them. dsp's rules were then developed against five of them: `checkout`, `drive`, `loyalty`, `metering` and `payroll`.",
};
