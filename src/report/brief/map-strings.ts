/** Changes every string in plain data. `field` is the name under which it or its list stands. */
export function mapStrings<T>(
  data: T,
  change: (text: string, field: string) => string,
  field = '',
): T {
  if (typeof data === 'string') return change(data, field) as T;
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) return data.map((item: unknown) => mapStrings(item, change, field)) as T;
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, mapStrings(value, change, name)]),
  ) as T;
}
