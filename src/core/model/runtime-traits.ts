/** How runtimes differ. Code outside `src/runtimes` reads these instead of comparing names. */

export const traitsOf = (runtime: string) => ({
  /** Time is simulated: a seed repeats a run exactly, and concurrent runs are independent. */
  isVirtual: runtime === 'sim',
  /** Nodes run from images, not from programs installed on this host. */
  usesImages: runtime === 'docker',
  /** Links are proxies on this host, so they can also reach nodes that already run. */
  hasHostProxies: runtime === 'process',
});

export type RuntimeTraits = Readonly<ReturnType<typeof traitsOf>>;
