import java.nio.file.*;
import java.util.*;
import java.util.stream.*;
import redis.clients.jedis.*;

class JedisCounter {
  public static void main(String[] args) throws Exception {
    Counter.run(() -> {
      // SNIPPET
      return n -> cache.set("count", n);
    });
  }
}
