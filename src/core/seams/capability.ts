/** The kinds of faults that runtimes inject. */

/** A fault that a nemesis may need. A plan is rejected when its runtime does not support it. */
export type Capability =
  | 'nodes.kill'
  | 'nodes.pause'
  | 'nodes.terminate'
  | 'nodes.upgrade'
  | 'links.blackhole'
  | 'links.disconnect'
  | 'links.delay'
  | 'links.limit'
  | 'links.slice'
  | 'links.reset'
  | 'links.break'
  | 'links.lose-replies'
  | 'links.late'
  | 'links.half-open'
  | 'links.count'
  | 'code.failpoints'
  | 'clocks.offset'
  | 'clocks.drift'
  | 'clocks.strobe'
  | 'disks.lose-power'
  | 'disks.damage'
  | 'disks.fail'
  | 'disks.fill'
  | 'disks.slow';
