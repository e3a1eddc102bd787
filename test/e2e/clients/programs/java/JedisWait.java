import redis.clients.jedis.*;

/** Runs the WAIT snippet against the port in PORT, and prints the reply of WAIT. */
class JedisWait {
  public static void main(String[] args) {
    RedisClient cache = RedisClient.create("127.0.0.1", Integer.parseInt(System.getenv("PORT")));
    String key = "k", value = "v";
    // SNIPPET
  }
}
