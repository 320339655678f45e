/** For `explore.settled`: whether a BullMQ queue has no job left to do. */
export async function isDrained(url: string, queue: string): Promise<boolean> {
  const { Redis } = await import('ioredis');
  const redis = new Redis(url);
  try {
    const lists = ['wait', 'active', 'delayed'].map((state) => `bull:${queue}:${state}`);
    return (await redis.exists(lists)) === 0;
  } finally {
    redis.disconnect();
  }
}
