/** What the configurations of all services share. */

/** The settings that `dsp init` writes for a service. */
export const settings = {
  nemesis: ['lost-reply', 'restart', 'kill', 'pause', 'partition'],
  faultSeconds: [1, 1.5] as [number, number],
  calmSeconds: [2, 4] as [number, number],
  concurrency: 20,
  timeLimit: 15,
};

export const options = {
  fixed: {
    description: 'whether the service runs with its fix [false]',
    values: ['true', 'false'],
  },
};

/** Passes `--option fixed` to a role, as the variable `FIXED`. */
export const environment = (node: { options: { fixed?: string | undefined } }) => ({
  FIXED: node.options.fixed ?? 'false',
});
