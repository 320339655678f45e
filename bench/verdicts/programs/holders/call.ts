/** A request to another node, with JSON in both directions. */
export async function call<Result>(node: string, path: string, request: object): Promise<Result> {
  const signal = AbortSignal.timeout(700);
  const body = JSON.stringify(request);
  const response = await fetch(`http://${node}:8080${path}`, { method: 'POST', body, signal });
  const result: unknown = await response.json();
  if (!response.ok) throw new Error(String(result));
  return result as Result;
}
