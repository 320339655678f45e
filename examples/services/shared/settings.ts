/** What the configurations of all services share. */

/** The settings that `dsp init` writes for a service. */
export const settings = { nemesis: ['sweep'] };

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
