/** Posts to the role `partner`, and rejects unless that succeeds. */
export async function callPartner(
  path: string,
  body: object,
  idempotencyKey?: string,
): Promise<void> {
  const response = await fetch(`http://partner:8080${path}`, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      ...(idempotencyKey !== undefined && { 'idempotency-key': idempotencyKey }),
    },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(5000),
  });
  await response.text();
  if (!response.ok) throw new Error(`partner responded with ${response.status}`);
}
