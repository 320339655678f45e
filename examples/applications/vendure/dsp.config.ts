import { defineConfig, defineSystem, defineWorkload, fail, postgres, type Http } from 'dsp-harness';

const vendure = defineSystem({
  roles: {
    db: postgres(),
    api: {
      command: ['node', 'server.cjs'],
      dependsOn: ['db'],
      environment: {
        DATABASE_URL: 'postgres://postgres@db/postgres',
        VENDURE_DISABLE_TELEMETRY: 'true',
      },
      ports: { client: 3000 },
    },
  },
});

const shared = { system: vendure, keys: 'fresh' } as const;

const coupons = defineWorkload({
  ...shared,
  async prepare({ http, key }) {
    const variant = await createProduct(http, 1000);
    await admin(
      http,
      `createPromotion(input: {
        couponCode: "coupon-${key}", usageLimit: 1, enabled: true, conditions: [],
        actions: { code: "order_percentage_discount", arguments: { name: "discount", value: "10" } },
        translations: { languageCode: en, name: "Single use" }
      }) { __typename }`,
    );
    return variant;
  },
  actions: {
    redeem: ({ http, prepared, key, id }) =>
      visit(http, [
        addItem(prepared),
        `applyCouponCode(couponCode: "coupon-${key}")`,
        setGuest(id),
        ...pay,
      ]),
  },
  invariants: {
    // A paid order below the list price got the discount.
    'a single-use coupon is used once': `
      SELECT "couponCodes", count(*) FROM "order"
      WHERE state = 'PaymentSettled' AND "subTotal" < 1000 GROUP BY 1 HAVING count(*) > 1`,
  },
});

const stock = defineWorkload({
  ...shared,
  prepare: ({ http }) => createProduct(http, 1),
  actions: {
    buy: ({ http, prepared, id }) => visit(http, [addItem(prepared), setGuest(id), ...pay]),
  },
  invariants: {
    'the last item is sold once': `
      SELECT "productVariantId", count(*) FROM order_line
      WHERE "orderId" IN (SELECT "orderId" FROM payment WHERE state = 'Settled')
      GROUP BY 1 HAVING count(*) > 1`,
  },
});

const guests = defineWorkload({
  ...shared,
  setUp: ({ http }) => createProduct(http, 1000),
  actions: { identify: ({ http, data, key }) => visit(http, [addItem(data), setGuest(key)]) },
});

const edits = defineWorkload({
  ...shared,
  login: ({ http }) => logIn(http),
  prepare: ({ http }) => createProduct(http, 10),
  actions: {
    reprice: ({ http, prepared, id }) => updateVariant(http, prepared, `price: ${2000 + id}`),
    restock: ({ http, prepared, id }) => updateVariant(http, prepared, `stockOnHand: ${20 + id}`),
    relabel: ({ http, prepared, id }) => updateVariant(http, prepared, `sku: "mug-${id}"`),
  },
});

export default defineConfig({
  systems: { vendure },
  workloads: { coupons, stock, guests, edits },
  system: 'vendure',
  workload: 'coupons',
  network: 'own',
  operationTimeoutMs: 30_000,
});

const addItem = (variant: string): string =>
  `addItemToOrder(productVariantId: ${variant}, quantity: 1)`;

const setGuest = (guest: number): string => `setCustomerForOrder(input: {
  emailAddress: "guest-${guest}@shop.test", firstName: "Sam", lastName: "Guest"
})`;

const pay = [
  'setOrderShippingMethod(shippingMethodId: 1)',
  'transitionOrderToState(state: "ArrangingPayment")',
  'addPaymentToOrder(input: { method: "cash", metadata: {} })',
];

/** Sends the mutations as a new visitor. Vendure refuses with a 200 and another result type. */
async function visit(http: Http, mutations: readonly string[]): Promise<void> {
  http.cookies.clear();
  for (const mutation of mutations) {
    const { type } = await mutate(http, '/shop-api', `${mutation} { type: __typename }`);
    if (type !== 'Order') throw fail(type);
  }
}

/** Logs in as the administrator, and returns the id of a new variant that costs 1000. */
async function createProduct(http: Http, stockOnHand: number): Promise<string> {
  if (http.cookies.get('session') === undefined) await logIn(http);
  const product = await admin(
    http,
    `createProduct(input: {
      translations: { languageCode: en, name: "Mug", slug: "mug", description: "" }
    }) { id }`,
  );
  const [variant] = await admin(
    http,
    `createProductVariants(input: {
      productId: ${product.id}, sku: "mug", price: 1000, stockOnHand: ${stockOnHand},
      translations: { languageCode: en, name: "Mug" }
    }) { id }`,
  );
  return variant.id;
}

const logIn = (http: Http) =>
  admin(http, 'login(username: "superadmin", password: "superadmin") { __typename }');

const updateVariant = (http: Http, variant: string, field: string) =>
  admin(http, `updateProductVariants(input: { id: ${variant}, ${field} }) { id }`);

const admin = (http: Http, mutation: string) => mutate(http, '/admin-api', mutation);

const mutate = async (http: Http, path: string, mutation: string) =>
  (await http.graphql(path, `mutation { result: ${mutation} }`)).result;
