/** Plans of dsp 0.1 have `sim.weather` in place of `sim.conditions`, and with other values. */
type Options = Readonly<Record<string, string>>;

const currentValues = new Map([
  ['drawn', 'random'],
  ['fair', 'calm'],
]);

export function withSimConditions(options: Options): Options {
  const { 'sim.weather': weather, ...others } = options;
  const value = others['sim.conditions'] ?? weather;
  if (value === undefined) return options;
  return { ...others, 'sim.conditions': currentValues.get(value) ?? value };
}
