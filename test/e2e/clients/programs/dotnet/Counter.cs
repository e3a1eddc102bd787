// A counting program. See counting.ts.
using StackExchange.Redis;

var pauseMs = int.Parse(args[0]);
Console.WriteLine("loaded");
Console.ReadLine();
IDatabase cache = null;
for (var n = 1; ; n++)
{
    try
    {
        // If the client cannot connect, Kubernetes would restart the application.
        cache ??= await Connect();
        await cache.StringSetAsync("count", n);
        Console.WriteLine($"ok {n}");
    }
    catch (Exception error)
    {
        Console.WriteLine($"failed {n} {error.GetType().Name} {error.Message}");
    }
    await Task.Delay(pauseMs);
}

static async Task<IDatabase> Connect()
{
    // SNIPPET
    return redis.GetDatabase();
}
