/**
 * One line about each command, in the order of the help. Kept apart from the commands, so that a
 * list of them needs none of their code.
 */
export const summaries = {
  test: 'run a system under faults and check what its clients saw',
  explore: "try every race and every failed statement of a service's requests",
  campaign: 'make many runs: systems × workloads × nemeses × seeds',
  worker: 'make runs for the campaigns in a queue, on any number of machines',
  maelstrom: 'run a node that was written for Maelstrom or Gossip Glomers, in any language',
  selftest: 'check that dsp finds every planted bug, and no bug in correct systems',
  check: 'check runs again, or histories recorded by other tools',
  replay: 'repeat a recorded run',
  shrink: 'find a smaller run that fails in the same way',
  show: "print a run's verdict and findings",
  open: "open a run's report in the browser",
  report: "render a run's report again and print its path",
  list: 'list systems, patterns, workloads, nemeses, checkers, bugs, runs',
  init: 'write a first dsp.config.ts, for your own server or a stock database',
  doctor: 'say what this machine can do: Node, Toxiproxy, Docker, disk, …',
  clean: 'remove processes, disks, containers, networks and volumes that killed runs left behind',
  toxiproxy: 'serve the embedded Toxiproxy until SIGINT or SIGTERM',
};

export type CommandName = keyof typeof summaries;
