/** The options of the systems, workloads or nemeses that `dsp list` shows. */
import type { CatalogueEntry } from './catalogue.ts';

/**
 * A row for each option. One whose meaning or default differs between the entries has a row for
 * each variant, which names the entries.
 */
export function optionRows(
  listed: readonly Pick<CatalogueEntry, 'name' | 'options'>[],
): string[][] {
  const uses = listed.flatMap(({ name, options = {} }) =>
    Object.entries(options).map(([option, description]) => ({ name, option, description })),
  );
  return [...Map.groupBy(uses, ({ option }) => option)].flatMap(([option, ofOption]) => {
    const variants = Map.groupBy(ofOption, ({ description }) => description);
    return [...variants].map(([description, users]) => {
      const names = users.map(({ name }) => name).join(', ');
      return [option, variants.size === 1 ? description : `${names}: ${description}`];
    });
  });
}
