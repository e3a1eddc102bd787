import io.lettuce.core.*;

/** Runs the WAIT snippet against the port in PORT, and prints the reply of WAIT. */
class LettuceWait {
  public static void main(String[] args) {
    try (RedisClient client = RedisClient.create("redis://127.0.0.1:" + System.getenv("PORT"))) {
      client.setOptions(ClientOptions.builder().autoReconnect(false).build());
      var commands = client.connect().sync();
      String key = "k", value = "v";
      // SNIPPET
      System.out.println(replicas);
    }
  }
}
