/**
 * The drawing of an isolation anomaly: its transactions and, if it is a cycle, why each must
 * precede the next. Pointing at an arrow, a sentence or a transaction highlights what belongs to
 * it, here, in the timeline and in the table.
 */
import type { DependencyName } from '../../../core/findings/isolation.ts';
import type { DrawnTransactions } from '../../evidence-model.ts';
import { chooseOperation, type Context } from '../context.ts';
import { el, fill } from '../dom.ts';
import { counted } from '../format.ts';
import { walk } from '../walk.ts';
import { around } from '../window.ts';
import { isOf, layOut } from './layout.ts';
import { picture, type Picture } from './picture.ts';

export function transactionsFigure(context: Context, found: DrawnTransactions): HTMLElement {
  const { transactions, dependencies, transactionsLeftOut } = found;
  const drawing = el('div', { class: 'transactions-view', role: 'group', 'aria-label': label });
  const pointing = pointingAt(context, found, drawing);
  return el(
    'figure',
    { class: 'transactions' },
    el(
      'p',
      { class: 'hint' },
      dependencies.length > 0
        ? 'Each transaction must come before the one that its arrow points to, so none can be first. Point at an arrow, a reason or a transaction to highlight what belongs to it; select a transaction to see it in the timeline'
        : 'The transactions involved. Select one to see it in the timeline',
    ),
    drawing,
    pointing.sentences,
    legend(found),
    transactionsLeftOut > 0
      ? el(
          'p',
          { class: 'hint' },
          `${counted(transactionsLeftOut, 'transaction')} more in verdict.json: only the first ${transactions.length} are drawn.`,
        )
      : undefined,
  );
}

const label =
  'Transactions, and arrows from each to one that must come after it. The reasons are listed below. Arrow keys go from one transaction to the next.';

/** The elements that the pointer and the focus highlight together. */
interface Lit {
  readonly transactions: readonly number[];
  readonly dependencies: readonly number[];
}

const nothing: Lit = { transactions: [], dependencies: [] };

function pointingAt(context: Context, found: DrawnTransactions, drawing: HTMLElement) {
  const { transactions, dependencies } = found;
  const keys = walk(drawing, {});
  let drawn: Picture | undefined;
  let lit = nothing;

  const byTransaction = (place: number): Lit => ({
    transactions: [place],
    dependencies: [...dependencies.keys()].filter((i) =>
      [dependencies[i]!.from, dependencies[i]!.to].includes(place),
    ),
  });
  const byDependency = (i: number): Lit => ({
    transactions: [dependencies[i]!.from, dependencies[i]!.to],
    dependencies: [i],
  });
  const operationsOf = ({ transactions: places }: Lit) =>
    places.map((place) => transactions[place]!.operation).filter((place) => place !== -1);

  const sentences = el(
    'ol',
    { class: 'reasons' },
    ...dependencies.map(({ from, to, because, description }, i) =>
      el(
        'li',
        {},
        el(
          'button',
          {
            type: 'button',
            click: () => showTogether(context, operationsOf(byDependency(i))),
            ...pointed(
              () => light(byDependency(i)),
              () => light(nothing),
            ),
          },
          el('span', { class: 'ends' }, `${transactions[from]!.name} → ${transactions[to]!.name}`),
          el('span', { class: `because ${because}` }, because),
          description,
        ),
      ),
    ),
  );

  function light(now: Lit): void {
    lit = now;
    context.store.set({ pointed: operationsOf(now) });
    mark();
  }
  function mark(): void {
    const { operation } = context.store.get();
    for (const [i, each] of [...sentences.children].entries())
      each.classList.toggle('lit', lit.dependencies.includes(i));
    for (const [i, each] of (drawn?.arrows ?? []).entries())
      each.classList.toggle('lit', lit.dependencies.includes(i));
    for (const [place, { element }] of (drawn?.items ?? []).entries()) {
      const selected = operation !== undefined && transactions[place]!.operation === operation;
      element.classList.toggle('selected', selected);
      element.setAttribute('aria-pressed', String(selected));
      element.classList.toggle('lit', lit.transactions.includes(place));
      markMicros(found, element, place, lit);
    }
  }
  function draw(): void {
    const hadFocus = keys.hasFocus();
    const layout = layOut(found, drawing.clientWidth);
    drawn = picture(context, found, layout, (place) => {
      const { operation } = transactions[place]!;
      if (operation !== -1) chooseOperation(context, operation);
    });
    for (const [place, { element }] of drawn.items.entries())
      listen(
        element,
        pointed(
          () => light(byTransaction(place)),
          () => light(nothing),
        ),
      );
    for (const [i, arrow] of drawn.arrows.entries())
      listen(
        arrow,
        pointed(
          () => light(byDependency(i)),
          () => light(nothing),
        ),
      );
    fill(drawing, drawn.drawing);
    keys.follow(drawn.items, drawn.items[0], hadFocus);
    mark();
  }

  new ResizeObserver(draw).observe(drawing);
  context.store.follow((now, before) => {
    if (now.operation !== before.operation && drawing.isConnected) mark();
  });
  return { sentences };
}

const pointed = (enter: () => void, leave: () => void) => ({
  pointerenter: enter,
  pointerleave: leave,
  focus: enter,
  blur: leave,
});

function listen(element: SVGElement, listeners: ReturnType<typeof pointed>): void {
  for (const [name, listener] of Object.entries(listeners))
    element.addEventListener(name, listener);
}

/** The micro-operations of the highlighted dependencies. */
function markMicros(
  { transactions, dependencies }: DrawnTransactions,
  box: SVGElement,
  place: number,
  lit: Lit,
): void {
  const keys = lit.dependencies.flatMap((i) => {
    const { from, to, key } = dependencies[i]!;
    return key !== undefined && [from, to].includes(place) ? [key] : [];
  });
  for (const line of box.querySelectorAll('[data-micro]')) {
    const micro = transactions[place]!.micros[Number(line.getAttribute('data-micro'))]!;
    line.classList.toggle(
      'lit',
      keys.some((key) => isOf(micro, key)),
    );
  }
}

/** Moves the timeline so that all of them are visible. */
function showTogether({ store, operations }: Context, places: readonly number[]): void {
  const window = around(
    places.map((place) => ({
      startUs: operations.callUs[place]!,
      endUs: operations.endUs[place]!,
    })),
  );
  if (window !== undefined) store.set({ window });
}

/** As in `core/isolation.ts`. */
const meanings: Readonly<Record<DependencyName, string>> = {
  ww: 'the other overwrote its write',
  wr: 'the other read its write',
  rw: 'the other overwrote what it had read',
  process: 'the same client ran it first',
  realtime: 'it completed before the other began',
  commit: 'a third transaction’s read shows that it committed first',
};

/** Explains only the kinds that occur. */
function legend({ dependencies }: DrawnTransactions): HTMLElement | undefined {
  const kinds = [...new Set(dependencies.map(({ because }) => because))];
  if (kinds.length === 0) return undefined;
  return el(
    'p',
    { class: 'hint kinds-of-dependency' },
    ...kinds.flatMap((kind) => [
      el('span', { class: `because ${kind}` }, kind),
      `${meanings[kind] ?? ''} `,
    ]),
  );
}
